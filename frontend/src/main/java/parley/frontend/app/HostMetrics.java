package parley.frontend.app;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import parley.frontend.call.AccessControl;
import parley.frontend.delivery.Fanout;
import parley.frontend.error.Bugs;
import parley.frontend.https.PublicCertificate;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.mail.MailSender;
import parley.frontend.presence.LocalPresence;
import parley.frontend.replicas.ClusterWatch;
import parley.frontend.replicas.CommandProducer;
import parley.frontend.replicas.OwnHost;
import parley.frontend.timing.CallMeter;
import parley.frontend.web.Response;
import parley.frontend.web.Router;
import parley.proto.store.StatusReply;

/**
 * Answers {@code /metrics} for Prometheus with the state of all processes of this host.
 *
 * <p>The numbers are those of GetCluster and {@code parley status}. {@code
 * design/operators/monitoring.md} explains each name.
 *
 * <p>A number that is unknown at the moment is left out. A 0 in its place would look like a change,
 * and would restart a counter. In a closed community, other machines get no number that tells how
 * many members there are, or how much they do.
 */
record HostMetrics(
    FrontendLoop loop,
    ClusterWatch cluster,
    AccessControl access,
    CallMeter calls,
    ClientMemory clients,
    LocalPresence presence,
    CommandProducer producer,
    Fanout fanout,
    MailSender mail,
    Optional<PublicCertificate> certificate) {

  private static final double MS_PER_SECOND = 1_000;

  /** Matches the lines with numbers about members. No alert needs them: only failed calls. */
  private static final Pattern ABOUT_MEMBERS =
      Pattern.compile(
          "^(?:# \\w+ )?parley_(?:users|sessions|clients|pictures|picture_bytes|deliveries_\\w+"
              + "|mails_\\w+|posts_\\w+|batch_\\w+"
              + "|call_seconds_\\w+(?!.*outcome=\"failed\"))\\b.*\n",
          Pattern.MULTILINE);

  void addTo(Router router) {
    router.add(
        "GET /metrics",
        request -> {
          request.timer().excuse();
          return answer(request.isLocal());
        });
  }

  private CompletionStage<Response> answer(boolean isLocal) {
    CompletableFuture<Response> answer = new CompletableFuture<>();
    loop.execute(() ->
        cluster.ask(view ->
            cluster.askMetrics(ofTimelineService ->
                answer.complete(shown(text(view) + ofTimelineService, isLocal)))));
    return answer;
  }

  private Response shown(String all, boolean isLocal) {
    return Response.text(
        PrometheusTextFormatWriter.CONTENT_TYPE,
        isLocal || !access.isClosed() ? all : ABOUT_MEMBERS.matcher(all).replaceAll(""));
  }

  private String text(ClusterWatch.View view) {
    Metrics metrics = new Metrics();
    view.own().processes().forEach(metrics::addProcess);
    view.hosts().stream().filter(host -> host.id() == cluster.ownHost()).forEach(metrics::addHost);
    if (view.hosts().stream().anyMatch(ClusterWatch.Host::answers)) {
      metrics.gauge(
          "users", "Users of the cluster, without those that were removed.", view.users());
    }
    metrics.gauge(
        "certificate_expiry_timestamp_seconds",
        "When the certificate for clients expires, since 1970; +Inf without one.",
        certificate
            .map(shown -> shown.expiresMs() / MS_PER_SECOND)
            .orElse(Double.POSITIVE_INFINITY));
    metrics.gauge(
        "certificate_warning_seconds",
        "How long before its expiry the certificate is overdue for renewal; 0 without one.",
        certificate.map(PublicCertificate::warningPeriodMs).orElse(0L) / MS_PER_SECOND);
    if (!view.own().processes().isEmpty()) {
      boolean damaged =
          view.own().damaged()
              || view.hosts().stream()
                  .anyMatch(host ->
                      host.id() == cluster.ownHost() && host.reply().getRole().equals("suspended"));
      metrics.gauge("storage_damaged", "1 while the host's data needs repair.", damaged ? 1 : 0);
      metrics.counter(
          "storage_repairs", "How often the host has repaired its data.", view.own().repairs());
    }
    metrics.gauge("clients", "Connections of clients to this frontend.", clients.connected());
    metrics.gauge(
        "clients_limit",
        "The most connections that this frontend takes.",
        clients.connectionsMax());
    metrics.gauge(
        "client_memory_bytes", "What this frontend holds because of its clients.", clients.held());
    metrics.gauge(
        "client_memory_limit_bytes",
        "Beyond this the client that holds most is disconnected.",
        clients.bytesMax());
    metrics.gauge("sessions", "Users who are connected to this frontend by hw2.", presence.held());
    metrics.counter("posts_taken", "Posts that this frontend has taken.", producer.postsTaken());
    metrics.gauge(
        "commands_under_way",
        "Posts, follows and the like that this frontend has taken and that are not committed.",
        producer.underWay());
    metrics.counter(
        "deliveries", "Posts that this frontend has handed to followers.", fanout.deliveries());
    metrics.counter(
        "internal_errors", "Calls and background jobs that a bug has failed.", Bugs.count());
    MailSender.Counts mails = mail.counts();
    metrics.counter("mails_sent", "Mails that the mail server has accepted.", mails.sent());
    metrics.counter(
        "mails_failed", "Mails that the mail server has finally rejected.", mails.failed());
    metrics.gauge("mails_queued", "Waiting mails, without notifications.", mails.queued());
    metrics.gauge(
        "mail_outage", "1 while the mail server takes no mail.", mail.problem().isEmpty() ? 0 : 1);
    calls.metrics().forEach(metrics.all::metricSnapshot);
    return metrics.text();
  }

  /** Wraps Prometheus's builders, which need many more words. */
  private static final class Metrics {
    private final MetricSnapshots.Builder all = MetricSnapshots.builder();
    private final GaugeSnapshot.Builder up = gauge("up", "Whether a process of this host answers.");
    private final CounterSnapshot.Builder starts =
        counter("process_starts", "How often a process was started since the machine was.");
    private final GaugeSnapshot.Builder memory =
        gauge("process_resident_memory_bytes", "The memory that a process takes.");
    private final CounterSnapshot.Builder cpu =
        counter("process_cpu_seconds", "The processor time that a process has used.");

    private static GaugeSnapshot.Builder gauge(String name, String help) {
      return GaugeSnapshot.builder().name("parley_" + name).help(help);
    }

    private static CounterSnapshot.Builder counter(String name, String help) {
      return CounterSnapshot.builder().name("parley_" + name).help(help);
    }

    private static void add(GaugeSnapshot.Builder gauge, Labels labels, double value) {
      gauge.dataPoint(
          GaugeSnapshot.GaugeDataPointSnapshot.builder().labels(labels).value(value).build());
    }

    private static void add(CounterSnapshot.Builder counter, Labels labels, double value) {
      counter.dataPoint(
          CounterSnapshot.CounterDataPointSnapshot.builder().labels(labels).value(value).build());
    }

    void gauge(String name, String help, double value) {
      GaugeSnapshot.Builder gauge = gauge(name, help);
      add(gauge, Labels.EMPTY, value);
      all.metricSnapshot(gauge.build());
    }

    void counter(String name, String help, double value) {
      CounterSnapshot.Builder counter = counter(name, help);
      add(counter, Labels.EMPTY, value);
      all.metricSnapshot(counter.build());
    }

    void addProcess(OwnHost.Process process) {
      Labels labels = Labels.of("process", process.name());
      add(up, labels, process.answers() ? 1 : 0);
      if (process.starts() > 0) {
        add(starts, labels, process.starts());
      }
      if (process.residentBytes() > 0) {
        add(memory, labels, process.residentBytes());
      }
      if (process.cpuSeconds() > 0) {
        add(cpu, labels, process.cpuSeconds());
      }
    }

    void addHost(ClusterWatch.Host host) {
      StatusReply reply = host.reply();
      gauge("disk_free_bytes", "What room the host's disk has left.", host.diskFreeBytes());
      if (!host.answers()) {
        return;
      }
      GaugeSnapshot.Builder info = gauge("release", "Always 1; the label says which one runs.");
      add(info, Labels.of("version", reply.getVersion()), 1);
      all.metricSnapshot(info.build());
      gauge(
          "primary",
          "1 where the host is the primary and takes commands.",
          reply.getStatus().getServing() ? 1 : 0);
      gauge("epoch", "Of the primary that the host knows.", reply.getStatus().getEpoch());
      gauge("lag_commands", "How many commands the host is behind the primary.", host.lag());
      gauge(
          "graph_memory_ratio",
          "How much of the memory for users and follows is taken.",
          reply.getMemoryPercent() / 100.0);
      gauge("data_bytes", "What the host's data takes.", reply.getDataBytes());
      gauge("pictures", "Pictures whose files the host has.", reply.getPictures());
      gauge("picture_bytes", "What these files take.", reply.getPictureBytes());
      gauge(
          "pictures_to_copy",
          "Pictures that the host has still to copy from others.",
          reply.getPicturesToCopy());
      gauge(
          "pictures_lost",
          "Pictures and documents whose files no host has.",
          reply.getPicturesLost());
      gauge(
          "backup_age_seconds",
          "Time without a complete daily backup; NaN if the host makes none.",
          reply.hasBackups() ? (double) reply.getBackups().getAgeSeconds() : Double.NaN);
      gauge(
          "backup_uncopied_seconds",
          "Age of the oldest change that has not left the machine; NaN if the host copies none.",
          reply.getBackups().hasUncopiedSeconds()
              ? (double) reply.getBackups().getUncopiedSeconds()
              : Double.NaN);
      gauge(
          "backup_copy_overdue",
          "1 if a change has waited too long to leave the machine.",
          reply.getBackups().getCopyOverdue() ? 1 : 0);
      gauge(
          "backup_copy_faulty",
          "1 if the last check, drill or pruning of the destination has failed.",
          reply.getBackups().getCopyFaulty() ? 1 : 0);
      gauge(
          "backups_ended",
          "1 if no host makes daily backups any more, until an operator confirms that.",
          reply.getBackupsEnded() ? 1 : 0);
      gauge(
          "search_lag_commands",
          "How many commands the search index is behind the log.",
          reply.getSearchLag());
    }

    String text() {
      all.metricSnapshot(up.build())
          .metricSnapshot(starts.build())
          .metricSnapshot(memory.build())
          .metricSnapshot(cpu.build());
      ByteArrayOutputStream text = new ByteArrayOutputStream();
      try {
        PrometheusTextFormatWriter.create().write(text, all.build());
      } catch (IOException e) {
        throw new UncheckedIOException("memory does not fail", e);
      }
      return text.toString(StandardCharsets.UTF_8);
    }
  }
}
