# Состав Палат и переход полномочий Президента. Ключи и значения заданы в saylau_tally::law::{composition, succession}.

composition-majilis = Мажилис: { $filled-plural ->
        [one] занят
       *[other] занято
    } { $filled } из { $total } { $total-plural ->
        [one] мандата
       *[other] мандатов
    }
composition-senate = Сенат: { $filled-plural ->
        [one] занят
       *[other] занято
    } { $filled } из { $total } { $total-plural ->
        [one] мандата
       *[other] мандатов
    }
composition-parties = По партиям
composition-no-party = без партии или партия не указана
succession-successor = { $successor } принимает полномочия Президента.
succession-cannot-be-established = Установить нельзя: не указано, может ли принять полномочия { $successor }.
succession-unresolved = К кому переходят полномочия Президента, Конституция не говорит.
succession-not-applicable = В этот день статья не действовала или действовала не в этой редакции: ответа нет.
succession-oath-by = Присяга приносится не позднее { $day }.
succession-until = Полномочия переходят на оставшийся срок, до { $day }.
step-part-of-chamber = { $part } — { $seats } { $seats-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }; { $filled } { $filled-plural ->
        [one] занят
       *[other] занято
    }, { $vacant } { $vacant-plural ->
        [one] вакантен
       *[other] вакантно
    }, { $open } не { $open-plural ->
        [one] решён
       *[other] решено
    }.
step-next-on-list = { $person } идёт в списке следующим и получает мандат.
step-list-exhausted = В списке никого не осталось: мандат остаётся вакантным до следующих выборов.
step-seat-open = { $constituency }: мандат не решён ({ $outcome }).
step-constituencies-missing = Результаты даны по { $given } { $given-plural ->
        [one] округу
       *[other] округам
    }, а по закону их { $seats }.
step-lists-missing = Результата по партийным спискам нет, поэтому { $seats } { $seats-plural ->
        [one] мандат не решён
        [few] мандата не решены
       *[many] мандатов не решены
    }.
step-lists-not-distributed = Ни один список не преодолел барьер, поэтому { $seats } { $seats-plural ->
        [one] мандат не распределён
        [few] мандата не распределены
       *[many] мандатов не распределены
    }; что дальше, закон не говорит.
step-lists-unresolved = По партийным спискам остался нерешённый вопрос, от него { $seats-plural ->
        [one] зависит
       *[other] зависят
    } { $seats } { $seats-plural ->
        [one] мандат
        [few] мандата
       *[many] мандатов
    }.
step-list-seats-vacant = { $vacant } { $vacant-plural ->
        [one] мандат вакантен
        [few] мандата вакантны
       *[many] мандатов вакантны
    } из-за короткого списка.
step-assembly-not-counted = { $seats } { $seats-plural ->
        [one] депутат, избираемый
        [few] депутата, избираемых
       *[many] депутатов, избираемых
    } Ассамблеей народа Казахстана, здесь не { $seats-plural ->
        [one] считается
       *[other] считаются
    }.
step-appointed-not-known = Назначаемые Президентом депутаты ({ $seats }) голосами не определяются; сколько назначено, не дано.
step-halves-not-apart = { $region }: сроки двух мандатов истекают не с разницей в три года ({ $first }, { $second }).
step-registration-suspended = Конституционный Совет рассматривает обращение о выборах, регистрация избранных приостановлена: { $constituencies }.
step-elected-to-both-seats = { $region }: { $person } – победитель по обоим мандатам, а занять можно один; кому достаётся другой, закон не говорит.
step-succeeds = { $successor } принимает полномочия Президента.
step-unable-to-succeed = { $successor } не может принять полномочия.
step-ability-not-known = Неизвестно, может ли { $successor } принять полномочия.
step-nobody-left-to-succeed = Никто из троих не может принять полномочия; кто дальше, текст не говорит.
step-resignation-not-named = Отставку эта статья не называет; охватывает ли её освобождение, текст не говорит.
step-resignation-covered = По толкованию Конституционного Совета с даты { $since } досрочное освобождение охватывает и отставку.
step-own-office-given-up = { $successor } слагает полномочия по своей должности.
step-no-amendments-by-successor = Принявший полномочия таким образом не вправе инициировать изменения и дополнения Конституции.

word-part-constituencies = Одномандатные избирательные округа
word-part-lists = Партийные списки
word-part-assembly = Ассамблея народа Казахстана
word-part-colleges = Области, города республиканского значения и столица
word-part-appointed = Назначаемые Президентом
word-successor-senate-chair = Председатель Сената
word-successor-majilis-chair = Председатель Мажилиса
word-successor-prime-minister = Премьер-Министр
