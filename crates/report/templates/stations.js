// The stations: opened when the reader comes near, or when the address names a place: #station/00012, #region/AKM,
// #constituency/majilis/7, #stations/lists, each with a language in front where it matters, as in #ru/station/00012.
(() => {
  const names = JSON.parse(document.getElementById('names').textContent);
  const FIRST = 8, MORE = 50, BINS = 50;
  const language = () => page.article().lang;
  const name = one => typeof one === 'string' ? one : one[['kk', 'ru', 'en'].indexOf(language())];
  const say = (key, values = {}) => names.words[language()][key].replace(/\{(\w+)\}/g, (whole, value) => values[value] ?? whole);
  const make = (tag, attributes = {}, ...children) => {
    const element = document.createElement(tag);
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
    element.append(...children.filter(child => child !== null));
    return element;
  };
  const whole = number => String(number).replace(/\B(?=(\d{3})+$)/g, language() === 'en' ? ',' : '\u202f');
  const weight = units => {
    const text = String(units).padStart(names.decimals + 1, '0'), point = text.length - names.decimals;
    return whole(text.slice(0, point)) + (names.decimals ? (language() === 'en' ? '.' : ',') + text.slice(point) : '');
  };
  // Rounded exactly, halves away from zero; next to a bar with as many decimals as tell the two apart.
  const percent = (part, of, bar) => {
    if (!of) return '–';
    let places = 2, digits;
    for (; ; places += 1) {
      const scale = 10n ** BigInt(places + 2);
      digits = (2n * BigInt(part) * scale + BigInt(of)) / (2n * BigInt(of));
      if (bar === undefined || bar === null || part * 100 === bar * of || digits !== BigInt(bar) * 10n ** BigInt(places) || places > 6) break;
    }
    const text = String(digits).padStart(places + 1, '0');
    const number = `${text.slice(0, -places)}.${text.slice(-places)}`;
    return language() === 'en' ? `${number}%` : `${number.replace('.', ',')}\u00a0%`;
  };

  /** Reads the columns that the page holds; what each is expected to be follows from those before it. */
  const unpack = async () => {
    const text = atob(document.getElementById('stations').textContent);
    const packed = new Blob([Uint8Array.from(text, letter => letter.charCodeAt(0))]);
    const bytes = new Uint8Array(await new Response(packed.stream().pipeThrough(new DecompressionStream('deflate-raw'))).arrayBuffer());
    const decoder = new TextDecoder();
    let at = 0;
    const number = () => {
      let sum = 0, unit = 1, byte;
      do { byte = bytes[at++]; sum += (byte & 127) * unit; unit *= 128; } while (byte > 127);
      return sum;
    };
    return names.contests.map(contest => {
      const ids = [], columns = [];
      for (let row = 0; row < contest.stations; row++) {
        const length = number();
        if (length > 0) ids.push(decoder.decode(bytes.subarray(at, at += length - 1)));
        else ids.push(ids[row - 1].replace(/\d+$/, digits => String(Number(digits) + 1).padStart(digits.length, '0')));
      }
      for (const way of contest.columns) {
        const column = new Float64Array(contest.stations);
        const like = columns[way.like], rest = columns[way.rest], since = columns.slice(way.rest + 1);
        for (let row = 0; row < column.length; row++) {
          const far = number();
          let expected = 0;
          if (rest) { expected = rest[row]; for (const other of since) expected -= other[row]; }
          else if (like) expected = row && like[row - 1] > 0 ? Math.trunc(column[row - 1] * like[row] / like[row - 1]) : 0;
          else if (row) expected = column[row - 1];
          column[row] = expected + (far % 2 ? -(far + 1) / 2 : far / 2);
        }
        columns.push(column);
      }
      const account = key => { const place = contest.accounts.indexOf(key); return row => place < 0 ? null : columns[3 + place][row] - 1 < 0 ? null : columns[3 + place][row] - 1; };
      const votes = columns.slice(3 + contest.accounts.length);
      const paper = row => contest.constituencies[columns[1][row] - 1];
      const cast = row => votes.reduce((sum, column) => sum + column[row], 0);
      const base = row => paper(row)?.base === 'voters' ? account('valid')(row) : paper(row)?.base === 'ballots'
        ? account('in_boxes')(row) ?? cast(row) + (account('invalid')(row) ?? 0) + (account('not_counted')(row) ?? 0) : cast(row);
      const tookPart = row => account('issued')(row) ?? account('in_boxes')(row);
      const leader = row => Math.max(...votes.map(column => column[row]));
      const shown = contest.shown ? row => votes[contest.shown[0]][row] : leader;
      const annulled = new Map(contest.annulled.map(([row, act, hasFigures]) => [row, { act: contest.annulments[act], hasFigures }]));
      return { ...contest, annulled, ids, region: columns[0], constituency: columns[1], counted: columns[2], account, votes, paper, base, tookPart, shown, named: contest.shown?.[0], bar: contest.shown?.[1] };
    });
  };
  let opening;
  const open = () => opening ??= unpack();

  const protocol = (contest, row) => {
    const line = (label, figure, share, total) => make('tr', total ? { class: 'total' } : {}, make('th', { scope: 'row' }, label), make('td', { class: 'number' }, figure), make('td', { class: 'number' }, share));
    const figures = Object.fromEntries(contest.accounts.map(key => [key, contest.account(key)(row)]));
    if (contest.abstentions === 'blank') Object.assign(figures, { abstained: figures.blank ?? null, blank: null, invalid: figures.invalid ? figures.invalid - (figures.blank ?? 0) : null });
    const lines = Object.entries(figures).filter(([key, figure]) => figure !== null && (figure > 0 || !['blank', 'overvoted'].includes(key)))
      .map(([key, figure]) => line(say('account-' + (key === 'invalid' && contest.abstentions === 'among-invalid' ? 'invalid-or-abstained' : key)), weight(figure), ''));
    const [issued, listed] = [contest.tookPart(row), contest.account('on_list')(row)];
    if (issued !== null && listed) lines.push(line(say('accounts-turnout'), percent(issued, listed), ''));
    const annulled = contest.annulled.get(row), act = annulled ? make('p', { class: 'flag' }, name(annulled.act)) : null;
    if (!contest.counted[row] && !annulled?.hasFigures) return make('div', {}, act ?? make('p', {}, say('stations-without-protocol')), make('table', {}, make('caption', {}, contest.ids[row]), make('tbody', {}, ...lines)));
    const votes = contest.paper(row).options.map((option, place) => line(name(option), weight(contest.votes[place][row]), percent(contest.votes[place][row], contest.base(row), contest.bar), true));
    const merged = contest.merged.find(([id]) => id === contest.ids[row]);
    const table = make('table', {}, make('caption', {}, contest.ids[row]), make('tbody', {}, ...lines, ...votes));
    if (!contest.counted[row]) return make('div', {}, act, make('p', { class: 'note' }, say('section-annulled')), table);
    return make('div', {}, act, table,
      merged ? make('p', { class: 'note' }, `${say('stations-merged')} ${merged[1].join(', ')}`) : null,
      make('p', { class: 'note' }, `${say('stations-prove')} `, make('code', {}, `saylau prove RESULT ${contest.ids[row]}`)));
  };
  /** The protocols of a station in all contests, that of `contest` first. */
  const protocols = (contest, row, contests) => {
    const id = contest.ids[row];
    const others = contests.filter(other => other !== contest).map(other => [other, other.ids.indexOf(id)]).filter(([, place]) => place >= 0);
    if (others.length === 0) return [protocol(contest, row)];
    return [[contest, row], ...others].flatMap(([one, place]) => [make('h4', {}, name(one.title)), protocol(one, place)]);
  };
  /** The names of those whose share stands beside a station. */
  const whose = (contest, row) => (contest.paper(row)?.options ?? [])
    .filter((_, place) => contest.named === undefined ? contest.shown(row) > 0 && contest.votes[place][row] === contest.shown(row) : place === contest.named).map(name).join(', ');
  const station = (contest, row, contests) => {
    const region = names.regions[contest.region[row] - 1];
    const listed = contest.account('on_list')(row);
    const where = [region && name(region[1]), contest.constituencies.length > 1 && contest.paper(row) && name(contest.paper(row).name), listed !== null && say('stations-voters', { voters: weight(listed) })];
    const share = contest.counted[row] ? [make('small', {}, whose(contest, row)), ` ${percent(contest.shown(row), contest.base(row), contest.bar)}`] : [contest.annulled.has(row) ? say('mark-annulled') : say('stations-missing')];
    const element = make('details', { class: 'it' }, make('summary', {}, make('span', { class: 'q' }, contest.ids[row]), make('span', { class: 'a' }, ...share), make('span', { class: 'sub' }, [...new Set(where.filter(Boolean))].join(' · '))));
    element.addEventListener('toggle', () => { if (element.childElementCount === 1) element.append(make('div', {}, ...protocols(contest, row, contests))); });
    return element;
  };
  const histogram = (contest, rows) => {
    const bins = new Array(BINS).fill(0);
    for (const row of rows) {
      const base = contest.base(row);
      if (base) bins[Math.min(Math.floor(contest.shown(row) * BINS / base), BINS - 1)] += 1;
    }
    const most = Math.max(...bins, 1);
    // The name of the drawings' vocabulary is an address, and this page holds none: a drawing knows it.
    const space = new DOMParser().parseFromString('<svg></svg>', 'text/html').querySelector('svg').namespaceURI;
    const picture = document.createElementNS(space, 'svg');
    const set = (element, values) => { for (const [key, value] of Object.entries(values)) element.setAttribute(key, value); return element; };
    set(picture, { class: 'histogram', viewBox: `0 0 ${BINS} 100`, preserveAspectRatio: 'none', 'aria-hidden': 'true' });
    bins.forEach((count, bin) => picture.append(set(document.createElementNS(space, 'rect'),
      { class: (bin + 1) * 100 / BINS <= contest.bar ? 'under' : '', x: bin + .1, y: 100 - 100 * count / most, width: .8, height: 100 * count / most })));
    const option = contest.constituencies.length === 1 ? contest.constituencies[0].options[contest.named] : undefined;
    const title = option === undefined ? say('histogram-leader') : say('histogram-share', { option: name(option) });
    const sign = language() === 'en' ? '%' : '\u00a0%';
    return [make('h3', {}, title), picture, make('p', { class: 'axis', 'aria-hidden': 'true' }, ...['0', '50', '100'].map(mark => make('span', {}, mark + sign)))];
  };

  /** Fills the place for stations in the language that shows; gives what an address can ask of it. */
  const built = new Map();
  const build = async () => {
    const box = page.article().querySelector('.explorer');
    if (built.has(box)) return built.get(box);
    let contests;
    try { contests = await open(); } catch { box.textContent = say('stations-not-open'); return null; }
    // Scrolling and the address may both have waited; a second list would replace the station that was asked for.
    if (built.has(box)) return built.get(box);
    const select = options => make('select', {}, ...options.map(([value, text]) => make('option', { value }, text)));
    const text = make('input', { type: 'search', autocomplete: 'off' });
    const which = select(contests.map((contest, place) => [place, name(contest.title)]));
    const region = select([['', say('stations-everywhere')], ...names.regions.map(([, text], place) => [place + 1, name(text)])]);
    const order = select([['number', say('stations-by-number')], ['share', say('stations-by-share')], ['turnout', say('stations-by-turnout')]]);
    const said = make('p', { class: 'note', role: 'status' });
    const [chart, list, more] = [make('div'), make('div'), make('button', { type: 'button' }, say('stations-more'))];
    const label = (text, field) => make('label', {}, text, field);
    box.replaceChildren(make('div', { class: 'find' }, label(say('stations-search'), text), contests.length > 1 ? label(say('stations-contest'), which) : null,
      names.regions.length > 1 ? label(say('column-region'), region) : null, label(say('stations-order'), order)), chart, said, list, more);
    let [contest, rows, shown] = [contests[0], [], 0];
    const grow = count => {
      list.append(...rows.slice(shown, shown + count).map(row => station(contest, row, contests)));
      shown = Math.min(rows.length, shown + count);
      more.hidden = shown >= rows.length;
      said.textContent = say('stations-found', { found: whole(rows.length), shown: whole(shown) });
    };
    const look = only => {
      contest = contests[which.value || 0];
      const wanted = text.value.trim().toLocaleLowerCase();
      const merged = new Map(contest.merged);
      const found = row => {
        const id = contest.ids[row];
        const all = [id, ...merged.get(id) ?? []].map(id => id.toLocaleLowerCase());
        return only === undefined ? !wanted || all.some(id => id.includes(wanted)) : all.includes(wanted);
      };
      rows = [];
      for (let row = 0; row < contest.ids.length; row++) if ((!region.value || contest.region[row] === Number(region.value)) && found(row)) rows.push(row);
      const [issued, listed] = [contest.tookPart, contest.account('on_list')];
      const by = { share: row => contest.counted[row] ? contest.shown(row) / contest.base(row) : -1, turnout: row => listed(row) ? (issued(row) ?? -1) / listed(row) : -1 }[order.value];
      if (by) {
        const keys = new Float64Array(contest.ids.length);
        for (const row of rows) keys[row] = by(row) || 0;
        rows.sort((a, b) => keys[b] - keys[a] || a - b);
      }
      list.replaceChildren();
      chart.replaceChildren(...rows.length >= 100 ? histogram(contest, rows.filter(row => contest.counted[row])) : []);
      shown = 0;
      grow(FIRST);
    };
    for (const field of [text, which, region, order]) field.addEventListener('input', () => look());
    more.addEventListener('click', () => { const first = shown; grow(MORE); list.children[first]?.firstElementChild.focus(); });
    look();
    box.classList.add('open-now');
    const ask = { station: id => { text.value = id; region.value = ''; look(true); list.firstElementChild && (list.firstElementChild.open = true); return text; },
      region: id => { text.value = ''; region.value = names.regions.findIndex(([known]) => known === id) + 1 || ''; look(); return region; },
      stations: id => { which.value = Math.max(contests.findIndex(contest => contest.id === id), 0); look(); return text; } };
    built.set(box, ask);
    return ask;
  };

  const near = new IntersectionObserver(seen => { if (seen.some(one => one.isIntersecting)) build(); }, { rootMargin: '600px' });
  const decode = part => { try { return decodeURIComponent(part); } catch { return part; } };
  page.hear(async article => {
    const box = article.querySelector('.explorer');
    near.disconnect();
    near.observe(box);
    for (const place of article.querySelectorAll('span[data-region]')) {
      place.replaceWith(make('a', { href: `#${article.lang}/region/${encodeURIComponent(place.dataset.region)}`, class: 'region' }, place.textContent));
    }
    const [view, first, second] = location.hash.slice(1).replace(/^(kk|ru|en)\//, '').split('/').map(decode);
    if (view === 'constituency') {
      const race = [...article.querySelectorAll('.race')].find(race => race.dataset.contest === first && race.dataset.constituency === second);
      if (race) { race.hidden = false; race.open = true; race.scrollIntoView(); }
    } else if (['station', 'region', 'stations'].includes(view)) {
      const ask = await build();
      if (!ask) return;
      const field = ask[view](first);
      box.closest('section').scrollIntoView();
      field.focus({ preventScroll: true });
    }
  });
})();
