'use strict';

/* Numbers as people read them. Integers go in and are divided exactly, so that each figure is the one of the reports. */

const grouped = digits => digits.replace(/\B(?=(\d{3})+$)/g, ',');

const whole = number => (number < 0 ? '-' : '') + grouped(String(Math.abs(number)));

const signed = text => text.startsWith('-') || text === '0' ? text : '+' + text;

/** One decimal, three below 1, the half rounded up; nothing at all is 0. */
function ratio(number, divisor) {
  if (number === 0) {
    return '0';
  }
  const size = BigInt(Math.abs(number));
  const by = BigInt(Math.abs(divisor));
  const decimals = size < by ? 3 : 1;
  const digits = String((size * 10n ** BigInt(decimals) * 2n + by) / (by * 2n)).padStart(decimals + 1, '0');
  const point = digits.length - decimals;
  const sign = number < 0 ? '-' : '';
  return sign + grouped(digits.slice(0, point)) + '.' + digits.slice(point);
}

/** An estimate of time with two significant digits, such as 1.5 ms; less than a hundredth of a nanosecond is 0. */
function duration(nanoseconds) {
  const size = Number(Math.abs(nanoseconds).toPrecision(2));
  if (size < 0.005) {
    return '0';
  }
  const unit = [1e3, 1e6, 1e9].filter(least => size >= least).length;
  const value = size / 1000 ** unit;
  const digits = value < 10 ? value.toFixed(value < 1 ? 2 : 1) : grouped(value.toFixed(0));
  return (nanoseconds < 0 ? '-' : '') + digits + ' ' + ['ns', '\u00b5s', 'ms', 's'][unit];
}

/** Per cent of another number; a dash where there is nothing to divide by. */
const percent = (number, of) => of === 0 ? '–' : ratio(number * 100, of) + ' %';
