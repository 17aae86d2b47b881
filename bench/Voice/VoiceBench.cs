using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Voice;
using Jarvis.Server.Voice;

namespace Jarvis.Bench.Voice;

/// <summary>How soon the answer to a spoken question is heard, and how well the question: by the embedded parts alone.</summary>
internal static class VoiceBench
{
    private const int Speakers = 4;
    private static readonly string[] Questions =
    [
        "how is the cluster",
        "which guests are stopped",
        "is everything okay",
        "how many guests are running",
        "do we have quorum",
    ];

    private static readonly Dictionary<string, string> Settings = new()
    {
        ["Jarvis__Voice__ModelFolder"] = Path.Combine(
            Rig.Root,
            "models",
            "node_modules",
            "@ricky0123",
            "vad-web",
            "dist"
        ),
    };

    public static IEnumerable<Scenario> Scenarios =>
        [
            new("answering", ["voice.first", "voice.four", "voice.memory"], AnswerAsync),
            new("hearing", ["voice.errors", "voice.strangers"], HearAsync),
            new("sounding", ["voice.page"], SoundAsync),
        ];

    private static async Task<IReadOnlyList<Figure>> AnswerAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.FleetAsync(rig, 3, 30, cancellationToken);
        await using var server = await ServerProcess.WatchingAsync(rig, simulator, Settings, cancellationToken);
        List<Sound> questions = [];
        foreach (var question in Questions)
        {
            questions.Add(
                (await new Flite("slt").SayAsync($"hey jarvis {question}", 1, cancellationToken).WholeAsync()).At(
                    Sound.Microphone
                )
            );
        }

        List<Speaker> speakers = [];
        try
        {
            // Each by a sign-in of its own, for each has a conversation of its own.
            for (var i = 0; i < Speakers; i++)
            {
                await server.SignInAsync(cancellationToken);
                speakers.Add(await Speaker.ConnectAsync(server, "wake", cancellationToken));
            }

            // What any first answer takes is not speech's.
            (
                await server.Http.PostAsJsonAsync("/api/chat", new { message = Questions[0] }, cancellationToken)
            ).EnsureSuccessStatusCode();
            var before = ProcessLoad.Megabytes(server.Id).Resident;
            // The first question of each loads what it takes.
            await Task.WhenAll(speakers.Select(s => s.AskAsync(questions[0])));
            List<Wait> alone = [];
            for (var i = 0; i < 8 * rig.Repetitions; i++)
            {
                alone.Add(await speakers[0].AskAsync(questions[i % questions.Count]));
            }

            var together = await Task.WhenAll(
                speakers.Select(
                    async (speaker, first) =>
                    {
                        List<Wait> waits = [];
                        for (var i = 0; i < 4 * rig.Repetitions; i++)
                        {
                            waits.Add(await speaker.AskAsync(questions[(first + i) % questions.Count]));
                        }

                        return waits;
                    }
                )
            );
            var all = together.SelectMany(t => t).ToList();
            return
            [
                new(
                    "voice.first",
                    First(alone).Percentile(0.95),
                    $"{Steps(alone)}, of which 300 ms are the silence that ends a question"
                ),
                new("voice.four", First(all).Percentile(0.95), Steps(all)),
                new(
                    "voice.memory",
                    ProcessLoad.Megabytes(server.Id).Resident - before,
                    $"after {Speakers} spoke at once"
                ),
            ];
        }
        finally
        {
            foreach (var speaker in speakers)
            {
                await speaker.DisposeAsync();
            }
        }
    }

    private static List<double> First(List<Wait> waits) => [.. waits.Select(w => w.First)];

    private static string Steps(List<Wait> waits) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{waits.Count} questions; medians: over at {waits.Select(w => w.Over).ToList().Median():0} ms, understood at {waits.Select(w => w.Understood).ToList().Median():0} ms, answered at {First(waits).Median():0} ms"
        );

    /// <summary>Six voices say all commands, every other one beside a fan.</summary>
    private static async Task<IReadOnlyList<Figure>> HearAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartAsync(
            rig,
            ["--scenario", "three-nodes"],
            cancellationToken
        );
        await using var server = await ServerProcess.WatchingAsync(rig, simulator, Settings, cancellationToken);
        await server.SignInAsync(cancellationToken);
        var all =
            from command in SpokenCommands.All.Index()
            from voice in SpokenCommands.Voices.Index()
            where !rig.Quick || (command.Index + voice.Index) % 6 == 0
            select (command.Item, voice.Item, Noisy: (command.Index + voice.Index) % 2 == 1);
        var (words, errors, strangers, taken) = (0, 0, 0, new ConcurrentBag<string>());
        await Parallel.ForEachAsync(
            all,
            new ParallelOptions
            {
                MaxDegreeOfParallelism = Environment.ProcessorCount,
                CancellationToken = cancellationToken,
            },
            async (one, stop) =>
            {
                var ((said, expected, _), voice, noisy) = one;
                var clip = await SpokenCommands.SayAsync(said, voice, Sound.Microphone / 2, stop);
                await using var speaker = await Speaker.ConnectAsync(server, "push", stop);
                var heard = await speaker.SayAsync(noisy ? SpokenCommands.Noisy(clip) : clip);
                if (expected.Length == 0)
                {
                    Interlocked.Increment(ref strangers);
                    if (heard.Length > 0)
                    {
                        taken.Add($"; {voice}: “{heard}” for “{said}”");
                    }

                    return;
                }

                Interlocked.Add(ref words, expected.Split(' ').Length);
                Interlocked.Add(ref errors, SpokenCommands.Errors(expected, heard));
            }
        );
        return
        [
            new(
                "voice.errors",
                100.0 * errors / words,
                $"{errors} of {words} words; {SpokenCommands.Voices.Count} synthetic voices, half of it beside a fan"
            ),
            new("voice.strangers", taken.Count, $"of {strangers}{string.Concat(taken)}"),
        ];
    }

    private static async Task<IReadOnlyList<Figure>> SoundAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var server = await ServerProcess.DemoAsync(rig, cancellationToken);
        await using var child = Child.Start(
            "/usr/bin/env",
            ["node", Path.Combine(Rig.Root, "bench", "voice-page.mjs")],
            Outside.SignIn(server)
        );
        var waits = JsonNode.Parse(await child.FirstLine.WaitAsync(TimeSpan.FromSeconds(90), cancellationToken))![
            "milliseconds"
        ]!
            .AsArray()
            .Select(m => m!.GetValue<double>())
            .ToList();
        return
        [
            new(
                "voice.page",
                waits.Median(),
                string.Create(CultureInfo.InvariantCulture, $"slowest {waits.Max():0} ms of {waits.Count}")
            ),
        ];
    }
}
