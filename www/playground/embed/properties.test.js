import { expect, test } from "vitest";
import { ATTRIBUTES, addProperties, upgradeProperties } from "./properties.js";

/** A minimal element that has attributes. */
class Bare {
  attributes = new Map();
  getAttribute = (name) => this.attributes.get(name) ?? null;
  hasAttribute = (name) => this.attributes.has(name);
  setAttribute = (name, value) => void this.attributes.set(name, String(value));
  removeAttribute = (name) => void this.attributes.delete(name);
}
addProperties(Bare.prototype);

test("a property reflects its attribute, whether set before or after the element is defined", () => {
  const values = { autoplay: true, sandbox: true, width: 640, height: 420 };
  for (const name of ATTRIBUTES) {
    const value = values[name] ?? "words";
    const late = new Bare();
    late[name] = value;
    const early = new Bare();
    Object.defineProperty(early, name, { value, configurable: true });
    upgradeProperties(early);
    for (const element of [late, early]) {
      expect(element.getAttribute(name)).toBe(value === true ? "" : String(value));
      expect(element[name]).toBe(value);
      element[name] = null;
      expect(element.hasAttribute(name)).toBe(false);
    }
  }
});

test("a property assigned to itself before the element is defined doesn't change its attribute", () => {
  const element = new Bare();
  element.setAttribute("src", "crash.scenario");
  Object.defineProperty(element, "src", { value: undefined, configurable: true });
  upgradeProperties(element);
  expect(element.src).toBe("crash.scenario");
});

test("`autoplay` follows HTML's boolean attribute rules, and false switches it off", () => {
  const element = new Bare();
  for (const on of ["", "autoplay", true]) {
    element.autoplay = on;
    expect(element.autoplay).toBe(true);
    element.autoplay = false;
    expect(element.autoplay).toBe(false);
  }
});
