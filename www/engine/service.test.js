import { expect, test } from "vitest";
import { EngineDied, Superseded } from "./errors.js";
import { Service } from "./service.js";
import { sameThreadWorker } from "./testing/hosts.js";
import { Remote } from "./worker/remote.js";

/** Returns a service that keeps a total, which a new worker restores to 100, and the workers that it has started. */
function counter() {
  const workers = [];
  const create = async () => {
    let total = 0;
    const crash = () => Promise.reject(new WebAssembly.RuntimeError("unreachable"));
    return { add: (amount) => (total += amount), crash };
  };
  const connect = () => workers[workers.push(sameThreadWorker(create)) - 1];
  const restore = (remote) => remote.call("add", 100);
  return { service: new Service(() => new Remote(connect, create), restore), workers };
}

test("a call succeeds in a restored worker, whether the old one died before it or during it", async () => {
  const { service, workers } = counter();
  expect(await service.call("add", 1)).toBe(1);

  workers[0].onerror({});
  expect(await service.call("add", 2)).toBe(102);

  const adding = service.call("add", 3);
  workers[1].onerror({});
  expect([await adding, workers.length]).toEqual([103, 3]);
  service.close();
});

test("a call that crashes two workers fails, and the next one succeeds", async () => {
  const { service, workers } = counter();
  await expect(service.call("crash")).rejects.toThrow(EngineDied);
  expect(workers).toHaveLength(2);
  expect(await service.call("add", 1)).toBe(101);
  service.close();
});

test("a closed service starts no worker for its pending or later calls", async () => {
  const { service, workers } = counter();
  const pending = service.call("add", 1);
  service.close();
  for (const call of [pending, service.call("add", 1)]) await expect(call).rejects.toThrow(Superseded);
  expect(workers).toHaveLength(1);
});
