// Prepares the sandbox's built-ins, so that a program can neither observe anything that differs between runs
// nor leave anything behind for the next event.
//
// Like everything in this folder, this runs inside QuickJS. It is passed in as the text of a function or
// class, so it must not refer to anything else in its module, and it can only import types.

/**
 * What remains of the built-ins for the runtime's own use.
 * @typedef {object} BuiltIns
 * @property {Set<unknown>} frozen Every built-in object and function.
 * @property {typeof Object.defineProperty} defineProperty
 * @property {typeof Object.setPrototypeOf} setPrototypeOf
 * @property {typeof Reflect.ownKeys} ownKeys
 * @property {WeakMap<object, unknown[]>} bound The function, `this` and arguments behind each bound function.
 */

/** @returns {BuiltIns} */
export function harden() {
  const { defineProperty, setPrototypeOf, getPrototypeOf, getOwnPropertyDescriptor } = Object;
  const { ownKeys } = Reflect;
  const bound = new WeakMap();
  /** @type {any[]} */
  const [global, objects, functions, iterator] = [
    globalThis,
    Object.prototype,
    Function.prototype,
    [].values(),
  ];
  // These prototypes can only be reached through an instance.
  const iterators = [iterator, iterator.drop(0), global.Iterator.from({ next() {} }), "".matchAll(/ /g)];
  iterators.push(new Set().values(), new Map().values(), ""[Symbol.iterator]());

  const allowed =
    `Object Array String Number Boolean BigInt Symbol Math JSON Set Map RegExp globalThis undefined
    NaN Infinity parseInt parseFloat isNaN isFinite encodeURIComponent decodeURIComponent Error RangeError
    ReferenceError SyntaxError TypeError URIError EvalError InternalError`.split(/\s+/);
  for (const name of ownKeys(global))
    if (!allowed.includes(/** @type {string} */ (name))) delete global[name];

  // These would let a program generate code, or disguise an object whose state can't be saved.
  const remove = (/** @type {any} */ owner, /** @type {string} */ names) => {
    for (const name of names.split(" ")) delete owner[name];
  };
  remove(functions, "constructor");
  remove(objects, "__proto__ __defineGetter__ __defineSetter__");
  remove(Object, "setPrototypeOf defineProperty defineProperties");
  remove(RegExp.prototype, "compile");
  remove(getPrototypeOf(getPrototypeOf(iterator)), "constructor");
  remove(Math, "random");

  const { bind } = functions;
  functions.bind = function (/** @type {unknown[]} */ ...values) {
    const result = bind.apply(this, values);
    bound.set(result, [this, ...values]);
    return result;
  };

  // Freezing a prototype would also forbid `error.name = …` and `counts["constructor"] = …` on its instances.
  const inherited = [];
  for (const prototype of [objects, Error.prototype]) {
    for (const key of ownKeys(prototype)) {
      const value = prototype[key];
      inherited.push(value);
      defineProperty(prototype, key, {
        get: () => value,
        set(own) {
          defineProperty(this, key, { value: own, writable: true, enumerable: true, configurable: true });
        },
      });
    }
  }

  const frozen = new Set([global, ...inherited, ...iterators.map(getPrototypeOf)]);
  for (const value of frozen) {
    if (Object(value) !== value) continue;
    frozen.add(getPrototypeOf(Object.freeze(value)));
    for (const key of ownKeys(value)) {
      const property = getOwnPropertyDescriptor(value, key);
      frozen.add(property?.value).add(property?.get).add(property?.set);
    }
  }

  return { frozen, defineProperty, setPrototypeOf, ownKeys, bound };
}
