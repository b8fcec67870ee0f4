# Слова отчёта и сводки на экране.

act-constitution = Конституция
act-constitution-2026 = Конституция 2026 года
act-elections = Закон о выборах
act-referendum = Закон о референдуме
act-parliament = Закон о Парламенте
act-constitutional-council = Закон о Конституционном Совете
act-custom = заданное правило

outcome-elected = { $options-plural ->
    [one] Считается избранным кандидат
   *[other] Считаются избранными кандидаты
} { $options }.
outcome-elected-by-lot = { $options-plural ->
    [one] По жребию избран кандидат
   *[other] По жребию избраны кандидаты
} { $options }.
outcome-answer = Ответ – «{ $options }».
outcome-tied = { $options } набирают поровну, по { $votes } { $votes-plural ->
    [one] голосу
    [few] голоса
   *[many] голосов
}.
outcome-tied-for-seats = { $options } набирают по { $votes } { $votes-plural ->
    [one] голосу
    [few] голоса
   *[many] голосов
} и претендуют на { $choose } { $choose-plural ->
    [one] оставшийся мандат
    [few] оставшихся мандата
   *[many] оставшихся мандатов
}.
outcome-tied-for-runoff = { $options } набирают по { $votes } { $votes-plural ->
    [one] голосу
    [few] голоса
   *[many] голосов
} и делят место во втором туре.
outcome-runoff = Пока никто не избран: { $options } выходят во второй тур.
outcome-led-to-runoff = { $options } выходят во второй тур.
outcome-repeat-election = Никто не избран: проводятся повторные выборы.
outcome-leads = { $options } { $options-plural ->
    [one] набирает больше всех голосов
   *[other] набирают поровну и больше других
}. Правило не указано, поэтому никто не избран.
outcome-figures = Это данные только части выборов, сами по себе они ничего не решают.
outcome-refused = Побеждает вариант «{ $options }», поэтому никто не избран.
refusal-wins = На вариант «{ $option }» приходится мандат, который остаётся свободным.
outcome-not-elected = Никто не избран.
outcome-seats = Мандаты получают { $list }.
outcome-seats-vacant = Мандаты получают { $list }; { $vacant } { $vacant-plural ->
    [one] остаётся вакантным
   *[other] остаются вакантными
}.
outcome-not-distributed = Ни один партийный список не преодолел барьер: мандаты не распределяются.
outcome-not-valid = Голосование признаётся несостоявшимся.
outcome-not-valid-for = Нет кворума: { $reason }.
outcome-adopted = Решение считается принятым.
outcome-not-adopted = Решение не принято.
outcome-not-adopted-for = Решение не принято: { $reason }.
reason-regions = большинство в регионах – { $part } из { $whole }, нужно { $least }
reason-votes = за проголосовали { $part } из { $whole }, нужно { $least }
reason-took-part = приняли участие { $part } из { $whole }, нужно { $least }
reason-electors = выборщиков проголосовало { $part } из { $whole }, нужно { $least }
reason-of-present = из { $whole } присутствовавших проголосовало { $part }, нужно { $least }
reason-present = выборщиков присутствовало { $part } из { $whole }, нужно { $least }
outcome-unresolved = Не решено: { $question }.

question-runoff-pair = кто выходит во второй тур ({ $choose } из: { $among })
question-winner = кто избран ({ $choose } из: { $among })
question-seat = какому списку достаётся мандат ({ $choose } из: { $among })
question-admission = какой список допускается ({ $choose } из: { $among })
question-reading = два толкования закона ведут к разным исходам ({ $among })
question-missing-figure = не указано то, без чего закон не применить ({ $among })

registration-missing = { $options } имеют равные остатки ({ $remainder }), а на них { $choose-plural ->
    [one] остаётся
   *[other] остаются
} { $choose } { $choose-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}. Мандат получает список, зарегистрированный раньше, но очерёдность регистрации не указана ({ $missing }).

bar-more-than = больше { $bar }
bar-not-less-than = не менее { $bar }
comparison-met = требуется { $bar }: набрано
comparison-missed = требуется { $bar }: не набрано

severity-blocking = препятствует утверждению
severity-error = ошибка
severity-warning = предупреждение
severity-note = к сведению

text-edition = В редакции, действующей с { $date }
text-seats = { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}
text-findings = Найдено: { $found }.
text-notes = К сведению: { $notes }.
text-more-doubts = Ещё { $more } покажет --steps.
text-rows-not-counted = { $rows } { $rows-plural ->
    [one] строка не учтена
    [few] строки не учтены
   *[many] строк не учтено
}.
text-assumed = Допущения
text-abstained = Воздержались
text-spoilt-or-abstained = Воздержавшихся и недействительных
text-turnout = Явка
text-spoilt = Недействительных
text-ballots = Бюллетеней
text-votes = Голосов
text-voters = Избирателей
text-electors = Выборщиков
text-others = ещё { $options }
text-first-round-needed = Для победы в первом туре { $least-plural ->
    [one] был нужен
   *[other] было нужно
} { $least } { $least-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} ({ $bar }).
text-runoff-base = Проценты второго тура – от { $base } { $base-plural ->
    [one] действительного голоса
   *[other] действительных голосов
}.
text-elected = { $option } побеждает, { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}
text-runoff = Второй тур: { $options }
text-no-quorum = Нет кворума
text-needed = { $said } (нужно { $least })
rule-count = голоса только подсчитываются
rule-plurality = побеждают набравшие больше всех голосов ({ $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
})
rule-majority = для избрания нужно { $bar } { $base }
rule-majority-runoff = для избрания нужно { $bar } { $base }, иначе – второй тур
rule-party-list = партийные списки делят { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
} { $method }
rule-party-list-bar = партийные списки делят { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
} { $method }; барьер – { $bar } { $base }
rule-question = для принятия нужно { $bar } { $base }
rule-question-quorum = для принятия нужно { $bar } { $base } и участие { $quorum } имеющих право голоса
rule-in-constituencies = Каждый округ распределяет свои мандаты
rule-threshold-in-nation = Барьер измеряется по всей стране
rule-list-threshold = Барьер для списка { $list }: { $bar }
rule-list-exempt = Для списка { $list } барьера нет
rule-base-valid = действительных бюллетеней
rule-base-ballots = всех бюллетеней
rule-by-largest-remainders = по наибольшим остаткам
rule-by-d-hondt = по методу Д’Ондта
rule-by-sainte-lague = по методу Сент-Лагю
text-rules = Каждое голосование решено по заданному для него правилу.

text-other-edition = В день голосования действовала редакция { $name }.

refusal = Результат не утверждён.
refusal-again = Исправьте файлы и повторите команду.
refusal-correct = Исправьте файлы. Пока чисел не хватает, подсчёт не полон.
refusal-missing = Нет данных { $stations } { $stations-plural ->
    [one] участка
   *[other] участков
}. Без протоколов подсчёт неполон, что бы ни было принято.
refusal-accept = Исправьте файлы или запишите в election.toml, что комиссия принимает замечание:
refusal-accept-all = без этой строки – для всех участков
refusal-most = { $code } найдено на большинстве участков: вероятнее, что неверно прочитаны столбцы. Какие из них сходятся, покажет saylau inspect.
refusal-findings-first = Сначала разберите замечания выше: при других числах вопрос может стать другим или отпасть.
refusal-decide = Запишите ответ в election.toml:
refusal-chosen = из них: { $choose }
refusal-registered = Жребий этого не решает: закон обращается к очерёдности регистрации. Укажите для списков registered = 1, 2, … в election.toml.
refusal-figure = Решение не заменит недостающего числа: дополните файлы.
refusal-figure-regions = Дайте числа по регионам. Если объявлено только их количество, запишите его в [[contest]] файла election.toml вместе с тем, кто объявил:
refusal-figure-by = Укажите в [[contest]] файла election.toml, как замещаются мандаты:
refusal-more = и ещё { $findings } с кодом { $code }
refusal-all = Все они – в файле findings.csv, который пишет --provisional, и в строках --message-format json.
refusal-provisional = Чтобы всё же увидеть подсчёт, добавьте --provisional.
at-station = участок { $station }
warnings-all = Все они – в файле findings.csv результата.

export-election = Выборы
export-country = Казахстан
export-weighted = Бюллетени голосования «{ $contest }» имеют вес. Его голоса – суммы весов, а числа бюллетеней и избирателей не приводятся.
export-weighted-tables = Бюллетени голосования «{ $contest }» имеют вес. В таблицах его голоса, бюллетени и избиратели – суммы весов, и вес 1 считается как { $one }.
export-defused = Перед текстом, который начинается с =, +, -, @, табуляции, возврата каретки или апострофа, стоит ещё один апостроф: табличные программы выполняют такие ячейки как формулы.
digest-withheld = SHA-256 не публикуется: по нему можно подобрать отдельные голоса
row-law = Закон
row-rule = Правило
row-checks = Проверки
act-amended-1998 = Конституция в редакции 1998 года
act-as-of = { $act } по состоянию на { $date }
checks-passed = Ошибок не найдено.
checks-add-both = Чтобы сверить имена и итоги, добавьте --candidates и --expect.
checks-add-candidates = Чтобы сверить имена, добавьте --candidates.
checks-add-expect = Чтобы сверить итоги, добавьте --expect.
report-unsigned = ещё не подписан
read-ballots = { $number } { $number-plural ->
    [one] бюллетень
    [few] бюллетеня
   *[many] бюллетеней
}
read-votes = { $number } { $number-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}
read-contests = { $number } { $number-plural ->
    [one] голосование
    [few] голосования
   *[many] голосований
}
read-stations = { $counted } с { $places } { $places-plural ->
    [one] участка
   *[other] участков
}
read-places = { $counted } из { $places } { $places-plural ->
    [one] места
   *[other] мест
}
read-runoff = { $counted }; во втором туре – { $runoff }
text-each-needed = Для победы нужно { $bar }.
