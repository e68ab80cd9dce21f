"""Reads and posts with a requests session. Takes the origin, the token and the certificate; App.java has the protocol."""

import json
import os
import sys
import threading

import requests

TIMEOUT_S = 30
origin, token, certificate = sys.argv[1:]


def reply(command, outcome):
    os.write(1, json.dumps({"id": command["id"], "result": outcome}).encode() + b"\0")


def send(session, command):
    options = {"headers": {"Authorization": "Bearer " + token}, "verify": certificate, "timeout": TIMEOUT_S}
    try:
        if command["method"] == "post":
            response = session.post(origin + "/api/v1/statuses", {"status": command["text"]}, **options)
        else:
            response = session.get(origin + "/api/v1/timelines/home", **options)
        response.raise_for_status()
        reply(command, "ok")
    except requests.Timeout:
        reply(command, "timeout")
    except requests.RequestException as error:
        reply(command, str(error))


def main():
    session = requests.Session()
    rest = b""
    while chunk := os.read(0, 4096):
        *messages, rest = (rest + chunk).split(b"\0")
        for command in map(json.loads, messages):
            if command["method"] == "reset":
                session.close()
                session = requests.Session()
                reply(command, "ok")
            else:
                threading.Thread(target=send, args=(session, command), daemon=True).start()


main()
