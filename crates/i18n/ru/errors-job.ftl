no-repeat-voting-due = ни на одном участке повторное голосование не ожидается; сначала внесите решение о недействительности: --annul и --votes-again yes
repeat-extra-contest = в файлах есть и выборы, где повторное голосование не ожидается
ballots-and-totals = передайте либо бюллетени, либо итоги, но не то и другое
repeat-extra-stations = в файлах есть голоса { $others }, а повторное голосование ожидается только на участках: { $awaited }
repeat-date-differs = повторное голосование в `{ $place }` прошло { $earlier }
annulled-vote-corrected-late = у недействительного голосования на участке { $station } есть исправление от { $day }, которое относилось бы к повторному голосованию; удалите эту строку из исправлений в папке выборов: недействительные данные не учитываются
already-annulled = это голосование признано недействительным { $date }; чтобы изменить решение, исправьте его `[[annulment]]` в election.toml
choice-seat-stays-open = мандат остаётся свободным до повторных выборов
choice-decide-without = итог определяется без него
choice-provisional-until-repeat = до этого результат остаётся предварительным
ask-votes-again = Проводится ли здесь повторное голосование? Закон оставляет это решению.
hint-known-contests = есть такие выборы: { $known }
place-not-found = { $meant }в выборах нет такого места; напишите название так же, как в results.csv
place-ambiguous = так называется несколько мест; напишите одно из них: { $names }
choice-all = все
ask-annulled-contest = Здесь голосовали на нескольких выборах или в нескольких турах. Какое голосование признано недействительным?
invalid-annul-option = --annul принимает station=NAME, region=NAME или constituency=NAME, а не «{ $text }»
verb-create = создать
option-requires-other = { $option } используется только вместе с { $other }
options-contradict = `{ $first }` противоречит `{ $second }`; оставьте только верный параметр
profile-with-file-options = как читать файлы, задаёт --profile; уберите либо его, либо остальные параметры о файлах
verb-copy = скопировать
draw-lot-runoff = Бросьте жребий, кто выходит во второй тур: { $names }.
need-registration-order = Дайте таблицу списков со столбцами name и registered, где 1 — зарегистрированный первым
if-accepted = Если комиссия принимает это
choice-does = меняет
need-ruling = Нужно решение, выбирающее одно из следующего: { $names }.
round-option-unneeded = --round 2 нужен для повторного голосования без первого тура; уберите его
second-date-too-early = --second-date { $second } раньше, чем --date { $first }
election-has-no-votes = у выборов нет голосов; передайте файл бюллетеней или итогов
no-runoff-in-constituency = в округе «{ $constituency }» второй тур не проводится; уберите его строки из второго тура
no-runoff-due = по итогам первого тура второй не проводится; уберите --second-round и --second-date
then-enter-ruling = Затем укажите решение
need-electors-present = Укажите, сколько выборщиков присутствовало; для нескольких регионов передайте в --voters таблицу со столбцами region, electors и present
need-eligible-voters = Укажите, сколько человек вправе голосовать, числом или таблицей территорий с избирателями; таблица участков станет реестром
need-amends-constitution = Укажите, меняет ли вопрос Конституцию, yes или no
duplicate-input-name = два входных файла называются { $path }; дайте каждому своё имя
secrecy-late-protocol = он пришёл после того, как опубликованы его соседи, и как его теперь ни объединяй, его числа можно вычислить: не включайте его протокол, пока не придут другие, с которыми его можно объединить
hint-merge-same-stations = объедините те же участки, что в том результате: впишите в election.toml под [secrecy] `together = { $list }` и утвердите с --merge-small
ask-revealing-change = Разность между этим результатом и прежним раскрыла бы чей-то голос, потому что с тех пор добавлены, аннулированы или исключены участки: { $stations }. Как их учесть?
choice-hold-stations = оставить числа такими, как они опубликованы, и указать это в результате; исход тот же
choice-reveal-stations = изменить числа; каждый, у кого есть прежний результат, узнает эти голоса
ask-weights-reveal = В голосовании { $votes } такие итоги получаются лишь одним способом, поэтому каждый, кто знает веса, вычислит, как голосовал каждый участник. Можно ли публиковать итоги?
choice-publish-weighted = да: голосование открытое, или веса знают только те, кто считает
hint-announce-outcome-only = Если голосование тайное, подсчитайте его командой saylau tally и объявите исход без чисел.
hint-wait-for-stations = Оставить числа прежними нельзя, например потому, что меняется исход. Добавьте эти участки вместе с другими новыми, если они есть.
then-enter-lot = Затем укажите, на кого он пал
output-folder-missing = укажите параметром --out, куда записать
results-reveal-votes = результат в { $out } и этот результат вместе раскрыли бы, как голосовали на участке `{ $stations }`, поэтому ничего не записано; { $remedy }; если тот результат никогда не публиковался, уберите его в другое место
uncounted-files = в { $folder } есть голоса, которых election.toml не считает: { $names }; чтобы добавить их, укажите их после папки, или передайте второй тур через --second-round; если файл считать не нужно, уберите его из папки или впишите `ignore = ["{ $first }"]` в начало election.toml
merge-needs-minimum = для --merge-small нужен порог: впишите в election.toml раздел [secrecy] с min_ballots = 10 или другим числом
no-edition-in-force = { $date } не действовала ни одна из известных здесь редакций закона; назовите её параметром --law, например --law { $first }
unknown-law-edition = нет редакции закона `{ $name }`; назовите одну из { $editions } или дату, например 2004-09-19
method-requires-stv = для этого метода нужно --rule stv
option-requires-ranked = для --{ $option } нужно --rule instant-runoff или --rule stv
stv-method-missing = добавьте --method scotland или --method portland: они по-разному передают излишки и могут избрать разных людей
instant-runoff-one-seat = instant-runoff замещает один мандат; для нескольких укажите --rule stv
draw-lot-elimination = Бросьте жребий, кто выбывает: { $names }.
draw-lot-surplus = Бросьте жребий, чей излишек передаётся первым: { $names }.
draw-lot-winner = Бросьте жребий, кто побеждает: { $names }.
outcome-needs-facts = чтобы сказать, кто избран, не хватает сведений ({ $open }); укажите их в файле, который создаст `saylau init`
output-exists = { $path } уже существует, а программа ничего не перезаписывает; назовите другую папку параметром --out
file-operation-failed = не удалось { $what } { $path }: { $error }
cannot-read-input = не удалось прочитать { $name }: { $error }
rule-missing = чтобы сказать, кто избран, добавьте правило: --rule plurality, если побеждает набравший больше всех, --rule majority, если нужно больше половины; есть ещё party-list, question, instant-runoff и stv
voting-date-missing = добавьте день голосования, например --date 2024-06-09
option-unused-by-rule = { $by } не использует { $option }; уберите этот параметр или назовите правило, которое его использует
seats-missing = укажите, сколько мандатов, например --seats 1
duplicate-ballot-numbers = у { $repeated } из { $rows } { $rows-plural ->
    [one] бюллетеня
    [few] бюллетеней
   *[many] бюллетеней
} повторяется номер, и они не были бы учтены; если каждый файл нумерует свои бюллетени, добавьте --column "none={ $column }"; если в файлах одни и те же бюллетени, уберите один из них
runoff-date-missing = добавьте день второго тура, например --second-date 1999-01-24
election-not-described = укажите, кого и когда избирают, например --kind president --date 1999-01-10, или назовите --rule; для election.toml укажите его папку
folder-reveals-voters = Из папки выборов видно, кто как голосовал. Публиковать её нельзя; в результате ни один избиратель не назван.
quorum-needs-voters = кворум зависит от числа избирателей; укажите в --voters их число или таблицу с регионами и числом избирателей в каждом
hint-run-init = election.toml для тех же файлов создаст `saylau init`, после чего его можно поправить и утвердить результат
output-needed-by-result = папка { $dir } нужна для проверки результата в { $other } и не будет заменена; укажите другую папку через --out
input-inside-output = { $file } находится в папке { $dir }, которую пришлось бы заменить; укажите другую папку через --out
folder-may-have-edits = в папке { $folder } могут быть чьи-то правки, поэтому она не заменяется; продолжите работу с ней командой `{ $command }` или укажите другую папку через --out
input-changed = файл { $file } изменился во время подсчёта; повторите команду, когда запись в него закончится
invalid-input-name = «{ $path }» не годится как имя входного файла; пишите его как ballots.csv или north/ballots.csv
invalid-expect-option = для --expect нужно ballots=N, invalid=N, stations=N или файл, а не “{ $text }”
hint-kurultai-or-law = укажите --kind kurultai-list или добавьте --law 1998 для Мажилиса с порогом 7%
quorum-set-by-law = кворум устанавливает сам закон; уберите --quorum или укажите --rule вместо --kind
share-may-be-fraction = --{ $option } задаётся в процентах или дробью: для половины напишите 50 или 1/2, либо { $share }%, если нужно именно это
history-damaged = { $path }:{ $line }: файл истории папки повреждён; восстановите его из копии или удалите и заново подведите итоги по папке
folder-changed-since = Этот результат сверен с прежним состоянием папки, поэтому может существовать более поздний. С тех пор добавлены или изменены: { $names }
if-accepted-without-rows = Если комиссия это принимает (строк останется неучтёнными: { $rows })
if-accepted-without-parts = Если комиссия принимает итоги без голосов этих частей ({ $parts })
if-accepted-without-both = Если комиссия принимает итоги без голосов этих частей ({ $parts }; других строк останется неучтёнными: { $rows })
need-runoff-date = Укажите день второго тура
invalid-list-threshold = --list-threshold принимает название и долю, например "Единство=8", а не «{ $text }»
candidates-without-ballots = в этих округах есть кандидаты, но нет бюллетеней: { $names }
hint-add-ballots = Если там голосовали, добавьте их бюллетени.
ask-constituencies-or-lists = В этом бюллетене кандидаты распределены по округам ({ $constituencies }), а мандаты получили бы партийные списки. Что имеется в виду?
hint-use-constituency-kind = Для округов укажите --kind majilis-constituency и закон, в котором они есть, например --law 1998.
hint-remove-constituencies = Для партийных списков уберите округа из бюллетеня.
hint-control-columns = назовите столбцы: бюллетеней, недействительных или участков, а также область, округ, участок, тур или вопрос
control-cell-invalid = значение “{ $cell }” в столбце “{ $header }” в строке { $line } непонятно
control-table-empty = в таблице нет контрольных цифр
control-key-missing = нет столбца, указывающего, к чему относится строка
election-contest-unknown = на этих выборах нет голосования “{ $name }”; есть { $known }
control-round-missing = контрольная цифра относится к туру, которого нет в файлах; добавьте его файлы или уберите цифру
hint-correction-columns = нужны столбцы: дата, автор, причина, участок, показатель, было и стало, при необходимости выборы и округ
correction-column-unknown = в таблице исправлений не бывает столбца «{ $header }»
correction-column-missing = в исправлениях нет столбца «{ $header }»
correction-contest-ambiguous = неясно, к каким выборам относится эта строка
hint-contest-column = укажите в столбце «выборы» одно из значений: { $contests }
lot-count-mismatch = из { $tied } нужно выбрать { $count }; назовите каждого
accept-matches-nothing = у этих выборов нет такого замечания; уберите этот параметр
lot-names-nobody = это не один из тех, у кого равенство голосов: { $names }
decision-unused = нет ни равенства голосов, ни открытого вопроса, на которые это отвечает; уберите параметр
lot-obsolete = Жребий ({ $among }; выпал: { $chosen }) утратил силу: после исправления этого равенства голосов нет.
ruling-obsolete = Решение ({ $chosen }) утратило силу: после исправления этот вопрос не возникает.
runoff-obsolete = Второй тур состоялся, но по исправленным данным первого тура он не требуется. Его голоса не учитываются.
recount-not-removable = этот файл — пересчёт. Чтобы отменить его, передайте прежние бюллетени с --replace
file-not-counted = такой файл в подсчёте не участвует. Участвуют { $files }
removal-needs-folder = убрать файл можно только из папки выборов
removal-leaves-no-votes = не останется ни одного файла с голосами
ballots-recounted = Ранжированные бюллетени участков { $stations } заменены пересчётом
files-removed = Из подсчёта исключены голоса в { $files }
act-with-reason = { $act }: { $reason }
dated-lot-obsolete = Жребий от { $day } ({ $among }; выпал: { $chosen }) утратил силу: после исправления этого равенства голосов нет.
dated-ruling-obsolete = Решение от { $day } ({ $chosen }) утратило силу: после исправления этот вопрос не возникает.
constituency-prefix = Округ { $constituency }. { $ended }
acceptance-obsolete = Расхождения, ранее принятого комиссией ({ $about }), после исправления больше нет.
requires-party-list-rule = для этого нужно --rule party-list
name-matches-no-option = такого кандидата или списка нет; { $meant }напишите название так, как в файлах
no-list-seats = в этом результате мандаты по партийным спискам не распределяются; уберите параметр
hint-list-columns = напишите по строке на каждого кандидата в столбцах «партия», «номер» и «ФИО»
not-party-list-table = это не таблица партийных списков
two-name-columns = имена есть и в “{ $first }”, и в “{ $second }”; запишите полное имя в один столбец
list-position-expected = здесь ожидается номер { $due } этого списка
hint-number-lists = пронумеруйте каждый список с 1, без пропусков и повторов
party-ambiguous = “{ $party }” есть в нескольких бюллетенях; добавьте столбец “округ”
party-not-on-ballot = “{ $party }” нет в бюллетене; напишите одно из названий: { $names }
candidate-name-invalid = имя каждого кандидата должно быть записано в одну строку, без точки с запятой
candidate-listed-twice = “{ $name }” встречается в этом списке дважды; если это тёзки, добавьте год рождения
hint-mark-chosen = напишите «да» у тех, кого выбрала партия, а у остальных оставьте пусто
list-order-decides = по этому закону решает очерёдность в списке; никого не отмечайте выбранным
not-lower-result = это не результат; укажите подписанные нижестоящими комиссиями папки с файлами record.json и results.csv
result-not-part = это результат выборов в целом; комиссия должна составить его с --part НАЗВАНИЕ
hint-omit-unknown-result = Если ни одна из них, уберите этот результат.
ask-lower-commission = Какая из нижестоящих комиссий – “{ $part }”? Есть { $known }.
part-replaced = комиссия «{ $part }» заменила этот результат; укажите вместо него { $path }
part-has-no-keys = у комиссии «{ $part }» нет ключей для проверки подписей
hint-add-key-column = добавьте столбец “ключ”
part-given-twice = комиссия «{ $part }» указана дважды
hint-keep-one = оставьте одну из них
hint-fill-in-part = напишите название части в каждой строке
choice-published-members = составы, опубликованные до голосования: часть, ФИО, роль и ключ
ask-part-signers = `saylau certify` складывает подписанные результаты. Кто должен их подписать?
no-matching-results = нет ни одного результата этих выборов; проверьте --kind и --date, а результаты – командой `saylau verify`
parts-read = { $results-plural ->
    [one] Прочитан
    [few] Прочитаны
   *[many] Прочитано
} { $results } { $results-plural ->
    [one] результат
    [few] результата
   *[many] результатов
} от { $commissions } { $commissions-plural ->
    [one] нижестоящей комиссии
    [few] нижестоящих комиссий
   *[many] нижестоящих комиссий
}.
parts-differ-law = итоги частей утверждены по разным редакциям закона; укажите нужную через --law
parts-differ-quorum = в частях указан разный кворум; задайте верный через --rule и --quorum
part-name-unknown = такого имени нет ни в одном из этих результатов
no-runoff-parts = среди этих результатов нет второго тура; уберите параметр
no-lower-commissions = у этих выборов нет нижестоящих комиссий; сложите результаты без их папки, с --lower-commissions ФАЙЛ
option-unused-for-parts = подписанные результаты учитываются так, как их составили комиссии; уберите параметр
ask-name-not-listed = Кто такой “{ $name }”? В результате это имя есть, а в таблице нет.
parts-differ-threshold = в частях указаны разные барьеры для «{ $list }»; укажите верный в --list-threshold
ask-merge-questions = «{ $first }» и «{ $second }» будут сложены. Это один вопрос?
hint-omit-result = Если нет, не указывайте этот результат.
ask-new-name = Кто это — «{ $name }»? Ни в одном из прежних результатов этого имени нет.
ask-parts-disagree = Части расходятся в сведениях о “{ $name }” (выбытие, регистрация или список). Что верно?
choice-use-table = то, что сказано в этой таблице
ask-same-constituency = В округах «{ $first }» и «{ $second }» одни и те же имена. Это один округ?
hint-not-amending = Если вопрос не изменяет Конституцию, регионы не важны: добавьте --amends-constitution no.
amendment-needs-referendum = изменить Конституцию может только референдум
part-name-multiline = напишите название в одну строку
ranked-part-option = для рейтингового подсчёта нужны все бюллетени сразу; посчитайте их вместе, без этого параметра
parts-need-whole-weights = в частях нужны целые веса; умножьте веса во всех частях на одно число
runoff-contest-unmatched = ни в одних выборах первого тура нет этих кандидатов; назовите выборы так же, как в первом туре
withdrawn-has-runoff-votes = кандидатура { $name } снята до второго тура, а в его файлах есть голоса за неё; проверьте файлы или уберите запись о снятии из `dropped_out` в election.toml или из параметров
ask-who-withdrew = По итогам первого тура во второй выходят { $expected }, а в его файлах { $found }. Кто выбыл?
choice-next-candidate = его место занял следующий по числу голосов
hint-wrong-runoff-files = Если никто не выбыл, это файлы не этого второго тура.
assumed-no-runoff-votes = во втором туре за { $names } не подано ни одного голоса; если это выбывший кандидат, укажите { $options }
folder-with-options = { $folder } — папка выборов, и в её election.toml сказано, кого избирают и как читать файлы; уберите параметры, которые это задают, и другие папки выборов или назовите файлы в ней
runoffs-added-separately = эти файлы относятся ко вторым турам, добавленным по отдельности; добавляйте файлы каждого тура отдельно
runoff-date-differs = этот второй тур прошёл { $held }; уберите параметр
new-protocols-missing = укажите папку выборов и файлы с новыми протоколами
files-already-added = Эти файлы уже есть в выборах.
files-change-nothing = Файлы не меняют ни одного числа.
only-second-round = в этих выборах есть только второй тур; передайте его файлы через --second-round
files-have-second-round = В файлах второй тур. Передайте их через --second-round.
ask-target-contest = К какому голосованию относятся эти голоса? В выборах есть { $known }.
hint-name-contest = Назовите голосование в столбце `contest` так же, как в выборах.
choice-named-by-file = он указан в имени файла
constituency-renamed = Округ «{ $constituency }» в выборах называется «{ $known }».
constituency-not-in-election = В выборах нет округа «{ $id }». В них есть { $known }.
hint-add-constituency = Исправьте файл или добавьте округ в election.toml.
ask-new-constituency = В округе «{ $id }» кандидаты округа «{ $other }». Это другой округ?
ask-partial-figures = Числа для { $names } есть не во всех файлах. В остальных голосов нет?
ask-unknown-name = Что такое «{ $written }»? В выборах есть { $names }.
weights-differ = { $file }: веса этих бюллетеней заданы не так, как в выборах; удостоверьте все файлы вместе
ask-reused-numbers = Номера некоторых новых бюллетеней повторяются. У каждого участка своя нумерация?
hint-remove-same-ballots = Если это те же бюллетени, уберите их из файла.
ask-already-counted = Голоса { $names }, возможно, уже учтены под другим названием. Это новые голоса?
hint-match-place-names = Если нет, назовите участки и регионы так же, как в файлах выборов.
new-and-counted-stations = в файлах есть и новые, и уже учтённые участки; передайте их разными файлами
station-is-annulled = голосование в { $names } признано недействительным; передайте данные повторного голосования через --repeat-voting
station-voted-again = в { $names } прошло повторное голосование; пересчёт его голосов передайте через --corrections
ask-voters-include-new = В выборах указано: { $voters } { $voters-plural ->
    [one] избиратель
    [few] избирателя
   *[many] избирателей
}. Новые участки входят в это число?
choice-new-voter-total = нет; это общее число или таблица
stations-already-counted = Уже { $count-plural ->
    [one] учтён
    [few] учтены
   *[many] учтено
} { $count } { $count-plural ->
    [one] участок
    [few] участка
   *[many] участков
}: { $names }.
choice-other-stations = это другие участки, и они названы в этих столбцах
hint-replace-protocols = Чтобы записать новые протоколы как исправления, добавьте --replace --reason TEXT --decided-by NAME --decided-on DAY.
hint-omit-resent = Если голоса присланы дважды, уберите их.
row-not-countable = { $file }:{ $line }: эту строку нельзя учесть ({ $code }); исправьте файл
input-not-result = { $name } — не результат; укажите папку с файлом record.json
input-not-verified = { $name } не проходит проверку; причину покажет `saylau verify`
ask-late-repeat-election = Срок повторных выборов истёк { $last }. День { $day } назначен решением комиссии?
hint-correct-date-option = Если нет, исправьте --date.
repeat-election-postponed = решением комиссии повторные выборы назначены на день позже { $last }
input-not-final = { $name } — предварительный результат или лишь часть выборов; укажите окончательный результат
no-results-given = укажите хотя бы один результат
completed-result-missing = { $name } дополняет результат от { $date } с SHA-256 { $digest }; укажите и тот результат
completion-invalid = { $name } дополняет { $earlier }: { $why }
seat-filled-twice = { $other } и { $name } замещают один мандат; укажите только последний результат каждых выборов, а повторные выборы удостоверьте с --completes
second-round-needs-majority = второй тур бывает только там, где на одно место избирают большинством: Президент, округ, Сенат или --rule majority
runoff-constituency-unknown = «{ $constituency }» — не округ первого тура, там были { $known }; добавьте в файл столбец с такими названиями округов
choice-spoilt-ballot = недействительный бюллетень
ask-unknown-runoff-name = Что такое «{ $written }»? В первом туре такого кандидата не было, там были { $names }.
voters-column-ambiguous = неясно, в каком столбце число избирателей
hint-voters-header = озаглавьте `voters` этот столбец, и только его
voters-cell-invalid = в этой строке нет целого числа избирателей: { $row }
hint-digits-only = напишите число одними цифрами
voters-total-mismatch = итог в строке { $line } равен { $total }, а сумма избирателей во всех строках — { $all }
voters-row-duplicate = в таблице две строки для { $names }
hint-remove-one = удалите одну из них
ask-extra-voters-column = Столбец «{ $header }» не используется. В нём указаны дополнительные избиратели?
hint-merge-voters-column = Если да, прибавьте их к столбцу избирателей, а этот столбец удалите.
present-option-senate-only = на заседании избирается только Сенат; уберите этот параметр
voters-need-table = у каждого округа свои избиратели; дайте таблицу, где для каждого есть строка с числом избирателей
voters-places-unmatched = ни в одном столбце этой таблицы нет участков, округов или регионов из бюллетеней
hint-spell-places = напишите их так же, как в бюллетенях, или укажите в --voters одно число
invalid-ballots-missing = в таблице { $invalid } { $invalid-plural ->
    [one] недействительный бюллетень
    [few] недействительных бюллетеня
   *[many] недействительных бюллетеней
}, а в файлах с голосами их нет
hint-add-invalid-ballots = Если они были поданы, добавьте их в файлы с голосами.
place-ballots-exceed-voters = у «{ $place }» { $ballots } { $ballots-plural ->
    [one] бюллетень
    [few] бюллетеня
   *[many] бюллетеней
} и всего { $voters } { $voters-plural ->
    [one] избиратель
    [few] избирателя
   *[many] избирателей
}; исправьте неверное число
ballots-exceed-voters = на { $ballots } { $ballots-plural ->
    [one] бюллетень
    [few] бюллетеня
   *[many] бюллетеней
} всего { $voters } { $voters-plural ->
    [one] избиратель
    [few] избирателя
   *[many] избирателей
}; исправьте неверное число
voters-sum-differs = в --voters указано { $voters }, а сумма избирателей в файлах равна { $listed }; проверьте, не пропущен ли участок
assumed-weighted-voters = число избирателей — это сумма весов всех, кто вправе голосовать
decimal-weights-need-total = веса дробные, поэтому укажите в --voters сумму всех весов одним числом
register-given-twice = участки уже перечислены в { $other }; дайте только один из двух файлов
voters-row-missing = в таблице нет числа избирателей для { $names }
hint-add-row = добавьте эту строку
voters-without-ballots = для { $names } есть избиратели, но нет бюллетеней
hint-all-places = укажите бюллетени всех мест, которые есть в таблице
place-ballots-and-voters = у { $place } { $ballots } { $ballots-plural ->
    [one] бюллетень
    [few] бюллетеня
   *[many] бюллетеней
} и { $voters } { $voters-plural ->
    [one] избиратель
    [few] избирателя
   *[many] избирателей
}
ask-turnout-too-high = Проголосовавших больше, чем имеющих право голоса. Какое число неверно? { $places }
withdrawn-name-unknown = это должно быть имя одного кандидата первого тура: { $candidates }
withdrawn-needs-both-rounds = этот параметр — для выбывших между турами, и для него нужны оба тура; выбывших до голосования отмечают в таблице --candidates
choice-this-withdrew = кандидатура снята в этом округе
ask-withdrawn-constituency = Есть несколько кандидатов «{ $name }». В каком округе снята кандидатура?
temporary-copy-failed = его не удалось скопировать во временный файл: { $error }
hint-temporary-space = освободите место там, где лежат временные файлы, или назовите для них другую папку в TMPDIR
table-column-unused = { $file }: столбец «{ $header }» не используется.
choice-keep-as-is = всё верно
other-dates-need-date = указаны другие даты, поэтому добавьте и день голосования, например --date 2024-06-09
date-elects-kurultai = В этот день избирается Курултай, порог – { $percent }%. Для Мажилиса и 7% добавьте --law 1998.
date-has-other-threshold = В этот день действует порог { $percent }%. Для 7% добавьте --law 1998.
spreadsheet-error-cell = в строке { $line } стоит «{ $cell }», ошибка электронной таблицы
candidate-table-empty = в таблице нет кандидатов
hint-candidate-rows = запишите каждого кандидата в отдельной строке
hint-unique-codes = дайте каждому кандидату свой код – и здесь, и в файлах
code-ambiguous = код «{ $code }» стоит у двух разных имён
hint-candidate-columns = озаглавьте столбец имён `name`, а остальные — `code`, `constituency` или `party`
candidate-column-missing = ни в одном столбце нет имён кандидатов
withdrawn-cell-invalid = из «{ $cell }» не ясно, выбыл ли кандидат
hint-withdrawn-values = в строке { $line } напишите «да», «нет» или дату вида 2005-11-10
date-ambiguous = дату «{ $cell }» можно прочесть двояко
hint-registration-format = пишите даты как 2004-09-19 или пронумеруйте списки в порядке регистрации
too-few-member-keys = { $must_sign-plural ->
    [one] нужна
    [few] нужны
   *[many] нужно
} { $must_sign } { $must_sign-plural ->
    [one] подпись
    [few] подписи
   *[many] подписей
}, а ключ есть только у { $keys } из { $members }
hint-keys-or-paper = добавьте ключи других членов комиссии или уберите все ключи и подпишите на бумаге
title-commission = Избирательная комиссия
hint-member-rows = запишите по строке на члена комиссии: имя, должность (председатель, заместитель, секретарь или член комиссии) и ключ, если он есть
role-column-missing = нет столбца с должностями членов комиссии
member-column-missing = нет столбца с именами членов комиссии
member-name-missing = у этого члена комиссии нет имени
hint-member-name = впишите имя или уберите строку
hint-member-roles = напишите: председатель, заместитель, секретарь или член комиссии
member-role-unknown = «{ $written }» — не должность в комиссии
second-chairperson = в комиссии может быть только один председатель
hint-key-cell = впишите строку из файла `….pub` или имя этого файла; его создаёт `ssh-keygen -t ed25519`
key-duplicate-owner = { $member } использует этот же ключ
key-shared-with = { $member } использует этот же ключ
hint-own-key = каждый член подписывает своим ключом
cannot-read-key = не удаётся прочитать ключ { $file }: { $error }
private-key-given = это закрытый ключ, он должен быть только у владельца
ask-flagged-member = У «{ $name }» стоит «{ $cell }» в столбце «{ $header }». Учитывать ли эту строку?
hint-remove-row = Если нет, удалите строку из таблицы.
present-cell-invalid = из «{ $cell }» не ясно, присутствовал ли выборщик
hint-yes-or-no = напишите «да» или «нет» в строке { $line }
strict-needs-utf8 = --strict не угадывает кодировку; сохраните { $path } в UTF-8
member-key-damaged = election.toml: ключ `{ $member }` повреждён; снова попросите у члена комиссии файл `….pub`
hint-public-key-line = впишите строку из файла `….pub`, например "ssh-ed25519 AAAA…"; его создаёт `ssh-keygen -t ed25519`
private-key-exposed = это закрытый ключ, его нельзя передавать; теперь он раскрыт
hint-new-key = попросите у члена другой ключ; его создаёт `ssh-keygen -t ed25519`
expected-same-election = из числа имеющихся на этих выборах
expected-same-kind = те же вид выборов, правило и тур
found-another = другое
voters-not-integer = в числе больше знаков после запятой, чем в весах бюллетеней; без весов оно должно быть целым
voters-ambiguous = знак может отделять и тысячи, и дробную часть; уберите разделитель тысяч или допишите ноль к дробной части
weights-exceed-voters = сумма весов бюллетеней – { $ballots }, а это больше, чем { $voters }
