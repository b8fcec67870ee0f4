# Бір сайлаудың екі нәтижесінің айырмасы.

comparison-first = Бірінші
comparison-second = Екінші
comparison-edition = заңның «{ $name }» редакциясы
comparison-equal = Айырма жоқ.
comparison-members = record.json файлының айырмасы бар бөліктері: { $members }
comparison-outcome = Қорытынды, { $place }
comparison-sum = Қосынды, { $place }
comparison-station = { $station } учаскесі, { $place }
comparison-station-first = { $station } учаскесі, { $place }: тек бірінші нәтижеде
comparison-station-second = { $station } учаскесі, { $place }: тек екінші нәтижеде
comparison-none = жоқ
comparison-stations = { $place }: { $stations } учаскеде айырма бар
comparison-gone = { $findings } ескерту алынды
comparison-new = { $findings } жаңа ескерту
comparison-more = тағы { $more }; толығы --json кілтімен
comparison-follows = Екіншісі біріншісін алмастырады.
comparison-precedes = Біріншісі екіншісін алмастырады.
comparison-fork = ЕКІГЕ БӨЛІНДІ: екеуі де бір нәтижені, { $sha256 }, алмастырамыз дейді. Қайсысы күшінде екенін комиссия айтуға тиіс.
