'use strict';
// The language of the address, else the first one of the browser that the page speaks, else English; and what is folded away or long.
const page = (() => {
  const root = document.documentElement;
  const articles = [...document.querySelectorAll('article')];
  const known = articles.map(article => article.lang);
  const asked = () => /^#(kk|ru|en)\b/.exec(location.hash)?.[1];
  const wished = navigator.languages.map(language => language.slice(0, 2)).find(language => known.includes(language));
  const heard = [];
  let article;
  const follow = () => {
    root.dataset.language = asked() ?? root.dataset.language ?? wished ?? 'en';
    article = articles.find(one => one.lang === root.dataset.language);
    root.lang = article.lang;
    document.title = article.dataset.title;
    const target = document.getElementById(location.hash.slice(1));
    if (target?.localName === 'details') target.open = true;
    if (target && target !== article) target.scrollIntoView();
    heard.forEach(hear => hear(article));
  };
  root.classList.add('script');
  addEventListener('hashchange', follow);
  // Another language leads to the same place.
  document.addEventListener('click', event => {
    const link = event.target.closest('.languages a');
    if (!link) return;
    const here = [...article.querySelectorAll('section h2')].findLast(heading => heading.getBoundingClientRect().top < innerHeight * .6);
    if (here && scrollY > 0) {
      event.preventDefault();
      location.hash = here.id.replace(/^../, link.hreflang);
    }
  });
  // Of more constituencies than the country has regions the first ten show, the others when they are asked for.
  for (const races of document.querySelectorAll('.races')) {
    const all = [...races.querySelectorAll(':scope > details')];
    if (all.length <= 20) continue;
    const find = races.querySelector('.find');
    const more = document.createElement('button');
    let whole = false;
    const look = () => {
      const text = find.querySelector('input').value.trim().toLocaleLowerCase();
      all.forEach((race, place) => {
        const said = race.firstElementChild.textContent.toLocaleLowerCase();
        race.hidden = text ? !said.includes(text) : !whole && place >= 10;
      });
      more.hidden = whole || text !== '';
    };
    more.type = 'button';
    more.textContent = `+ ${all.length - 10}`;
    more.setAttribute('aria-label', `${find.textContent.trim()}: ${more.textContent}`);
    more.addEventListener('click', () => { whole = true; look(); all[10].firstElementChild.focus(); });
    races.append(more);
    find.hidden = false;
    find.addEventListener('input', look);
    addEventListener('beforeprint', () => { whole = true; look(); });
    look();
  }
  follow();
  return { article: () => article, hear: how => { heard.push(how); how(article); } };
})();
