# Слова отчёта и сводки на экране.

act-constitution = Конституция
act-constitution-2026 = Конституция 2026 года
act-elections = Закон о выборах
act-referendum = Закон о референдуме
act-parliament = Закон о Парламенте
act-constitutional-council = Закон о Конституционном Совете
act-custom = заданное правило

outcome-elected = { $options-plural ->
    [one] Считается избранным кандидат: { $options }.
   *[other] Считаются избранными кандидаты: { $options }.
}
outcome-runoff = Пока никто не избран. Второй тур голосования: { $options }.
outcome-led-to-runoff = Первый тур привёл ко второму: { $options }.
outcome-led-to-runoff-on = Первый тур ({ $first }) привёл ко второму ({ $second }): { $options }.
outcome-repeat-election = Никто не избран: проводятся повторные выборы.
outcome-leads = { $options-plural ->
    [one] Больше всего голосов: { $options }. Правило не указано, поэтому никто не избран.
   *[other] Голосов поровну и больше, чем у других: { $options }. Правило не указано, поэтому никто не избран.
}
outcome-figures = Это данные только части выборов, сами по себе они ничего не решают.
outcome-not-elected = Никто не избран.
outcome-seats = Мандаты: { $list }.
outcome-seats-vacant = Мандаты: { $list }; вакантных: { $vacant }.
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
question-missing-figure = не указано то, без чего закон не применить: { $among }

registration-missing = Остатки равны, { $remainder }: { $options }. Осталось для них мандатов: { $choose }. Мандат получает список, зарегистрированный раньше, но очерёдность регистрации не указана: { $missing }.

bar-more-than = больше { $bar }
bar-not-less-than = не менее { $bar }
comparison-met = требуется { $bar }: набрано
comparison-missed = требуется { $bar }: не набрано

severity-blocking = препятствует утверждению
severity-warning = предупреждение
severity-note = к сведению

text-edition = По редакции закона «{ $name }», действующей с { $date }.
text-option = { $name }: { $votes } ({ $share })
text-seats = { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}
text-findings = Замечания: препятствующих { $blocking } (принято { $accepted }), предупреждений { $warnings }, к сведению { $notes }. Не учтено строк: { $rows }.
rule-count = голоса только подсчитываются
rule-plurality = побеждают набравшие больше всех голосов ({ $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
})
rule-majority = для избрания нужно { $bar } { $base }
rule-majority-runoff = для избрания нужно { $bar } { $base }, иначе – второй тур
rule-party-list = мандаты между партийными списками распределяются { $method }, всего { $seats }
rule-party-list-bar = мандаты между партийными списками распределяются { $method }, всего { $seats }; барьер – { $bar } { $base }
rule-question = для принятия нужно { $bar } { $base }
rule-question-quorum = для принятия нужно { $bar } { $base } и участие { $quorum } имеющих право голоса
rule-base-valid = действительных бюллетеней
rule-base-ballots = всех бюллетеней
rule-by-largest-remainders = по наибольшим остаткам
rule-by-d-hondt = по методу Д’Ондта
rule-by-sainte-lague = по методу Сент-Лагю
text-findings-none = Замечаний нет{ $notes-any ->
    [yes] ; к сведению: { $notes }
   *[no] {""}
}.
text-rule = Правило, заданное для этого подсчёта: { $rule }.
text-rules = Каждое голосование решено по заданному для него правилу.
text-record = SHA-256 файла record.json
text-steps = Каждый шаг покажут --steps или страница.
text-protocol = Напечатать и подписать: { $command }

text-other-edition = Решено по другой редакции закона, чем действовавшая в день голосования: «{ $name }».

refusal = Утвердить результат нельзя.
refusal-correct = Исправьте файлы: если принять, что чисел нет, подсчёт полным не станет.
refusal-missing = Участков без чисел: { $stations }. Подсчёт станет полным с их протоколами, что бы ни было принято.
refusal-accept = Исправьте файлы или запишите в election.toml, что комиссия принимает замечание:
refusal-accept-all = без этой строки – для всех участков
refusal-most = { $code } найдено на большинстве участков: вероятнее, что неверны не протоколы, а столбцы, указанные в election.toml. Какие столбцы сходятся, покажет saylau inspect.
refusal-findings-first = Сначала разберите замечания выше: при других числах вопрос может стать другим или отпасть.
refusal-decide = Запишите ответ в election.toml:
refusal-chosen = из них: { $choose }
refusal-registered = Жребий этого не решает: закон обращается к очерёдности регистрации. Укажите для списков registered = 1, 2, … в election.toml.
refusal-figure = Решение не заменит недостающего числа: дополните файлы.
refusal-figure-regions = Дайте числа по регионам. Если объявлено только их количество, запишите его в голосование вместе с тем, кто объявил:
refusal-figure-by = Укажите в голосовании, как замещаются его мандаты:
refusal-more = и ещё { $code }: { $findings }
refusal-all = Все они – в файле findings.csv, который пишет --provisional, и в строках --message-format json.
refusal-provisional = С ключом --provisional результат будет записан с пометкой, что он не утверждён.
warnings-left = Предупреждений: { $warnings }
warnings-all = Все они – в файле findings.csv результата.

export-election = Выборы
export-country = Казахстан
export-defused = Перед текстом, который начинается с =, +, -, @, табуляции, возврата каретки или апострофа, стоит ещё один апостроф: табличные программы выполняют такие ячейки как формулы.
digest-withheld = SHA-256 не публикуется: малые участки объединены, а по нему можно подобрать их числа
