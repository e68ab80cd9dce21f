import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const { CropArea, ZOOM_MAX } = await new Browser().open().load('features/profile/crop-area.js');

const box = ({ x, y, width, height }) => [x, y, width, height];

test('the area starts centred and as large as its shape allows', () => {
  assert.deepEqual(box(new CropArea({ width: 600, height: 900 }, 3)), [0, 350, 600, 200]);
  assert.deepEqual(box(new CropArea({ width: 900, height: 100 }, 3)), [300, 0, 300, 100]);
});

test('zooming keeps the anchor in place', () => {
  const area = new CropArea({ width: 600, height: 600 }, 1);
  area.zoomTo(2, [1, 0.5]);
  assert.deepEqual(box(area), [300, 150, 300, 300]);
});

test('the area never leaves the picture', () => {
  const area = new CropArea({ width: 600, height: 900 }, 1);
  area.zoomTo(100);
  assert.equal(area.zoom, ZOOM_MAX);
  area.move(-5_000, 5_000);
  assert.deepEqual(box(area), [0, 780, 120, 120]);
  area.zoomTo(0);
  assert.deepEqual(box(area), [0, 300, 600, 600]);
});
