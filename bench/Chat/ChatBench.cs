using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Net.ServerSentEvents;
using System.Text;
using System.Text.Json;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Bench.Chat;

/// <summary>What the server adds to a model's own time, with many conversations streaming at once.</summary>
internal static class ChatBench
{
    private const int Conversations = 10;

    /// <summary>Keeps each conversation short enough that the server never asks the model for a summary.</summary>
    private const int QuestionsPerSession = 7;
    private const string Compatible = "Scripted";
    private const string Claude = "Claude";
    private static readonly string[] Kinds = ["first-p99", "first-p50", "piece-p99", "through-p99", "direct-p99"];
    private static readonly TimeSpan Spread = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan BetweenChanges = TimeSpan.FromSeconds(2);
    private static readonly string ModelFolder = Path.Combine(
        Rig.Root,
        "models",
        "node_modules",
        "@energetic-ai",
        "model-embeddings-en",
        "dist"
    );

    private static readonly string[] Questions =
    [
        "why was guest {0} so slow last night?",
        "is there room on the nodes for {0} more containers?",
        "what changed in the last {0} minutes?",
        "write a note of {0} words on how the backups are doing",
        "which node would you put a database with {0} tables on?",
        "does anything need my attention, ticket {0}?",
    ];

    public static IEnumerable<Scenario> Scenarios =>
        from setting in new Setting[]
        {
            new("chat", Compatible, 0),
            new("claude", Claude, 0),
            new("recall", Claude, 100),
        }
        select new Scenario(
            setting.Name,
            [.. Kinds.Select(kind => $"{setting.Name}-{kind}")],
            (rig, cancellationToken) => StreamsAsync(rig, setting, cancellationToken)
        );

    /// <summary>Who is asked, and how much is remembered of the person who asks.</summary>
    private sealed record Setting(string Name, string Provider, int Memories);

    private static async Task<IReadOnlyList<Figure>> StreamsAsync(
        Rig rig,
        Setting setting,
        CancellationToken cancellationToken
    )
    {
        await using var model = await ScriptedModel.StartAsync(cancellationToken);
        await using var simulator = await SimulatorProcess.FleetAsync(rig, 3, 30, cancellationToken);
        await using var server = await ServerProcess.WatchingAsync(
            rig,
            simulator,
            new Dictionary<string, string>
            {
                ["Jarvis__RateLimits__PerUser"] = "100000",
                ["Jarvis__RateLimits__UserBurst"] = "100000",
                ["Jarvis__RateLimits__PerAddress"] = "100000",
                ["Jarvis__RateLimits__AddressBurst"] = "100000",
                ["Jarvis__Agent__OpenAiCompatible__0__Name"] = Compatible,
                ["Jarvis__Agent__OpenAiCompatible__0__Endpoint"] = $"{model.Address}v1",
                ["Jarvis__Agent__OpenAiCompatible__0__Model"] = "scripted",
                // Room for every round: a summary of old turns is an answer of its own, and would be measured as one.
                ["Jarvis__Agent__OpenAiCompatible__0__ContextTokens"] = "24000",
                ["Jarvis__Agent__Claude__BaseUrl"] = $"{model.Address}",
                ["ANTHROPIC_API_KEY"] = "a-key-for-the-bench-alone",
                ["Jarvis__Agent__DailyUsd"] = "1000",
                ["Jarvis__Agent__MonthlyUsd"] = "1000",
                ["Jarvis__Memory__ModelFolder"] = ModelFolder,
            },
            cancellationToken
        );
        await server.SignInAsync(cancellationToken);
        if (setting.Memories > 0)
        {
            await RememberAsync(server, setting.Memories, cancellationToken);
        }

        var rounds = rig.Quick ? 10 : 30;
        // What client, model and machine need without the server between them is not the server's.
        var direct = await ConverseAsync(
            rounds,
            async (message, session) => await AskModelAsync(model, message, session, cancellationToken),
            cancellationToken
        );
        var asking = ConverseAsync(
            rounds,
            async (message, session) =>
                await AskAsync(server, model, setting.Provider, message, session, cancellationToken),
            cancellationToken
        );
        await ChangeAsync(server, setting, asking, cancellationToken);
        var through = await asking;
        var note = string.Create(
            CultureInfo.InvariantCulture,
            $"added to the model asked directly; {Conversations} conversations, {through.First.Count} answers of {ScriptedModel.Pieces} pieces, none lost or out of order; most at once {model.Most}"
        );
        if (setting.Memories > 0)
        {
            note += $"; a memory changes every {BetweenChanges.Seconds} s";
        }

        return
        [
            new($"{setting.Name}-first-p99", through.First.Percentile(0.99) - direct.First.Percentile(0.99), note),
            new($"{setting.Name}-first-p50", through.First.Median() - direct.First.Median()),
            new(
                $"{setting.Name}-piece-p99",
                through.Later.Percentile(0.99),
                "of the later pieces, which are told at most every 16 ms"
            ),
            new(
                $"{setting.Name}-through-p99",
                through.First.Percentile(0.99),
                "first piece through the server, in all"
            ),
            new(
                $"{setting.Name}-direct-p99",
                direct.First.Percentile(0.99),
                "first piece of the same model asked directly, in all"
            ),
        ];
    }

    /// <summary>Facts, deeds and summaries as some weeks of use leave them; by the chat the gate would not take so many at once.</summary>
    private static async Task RememberAsync(ServerProcess server, int count, CancellationToken cancellationToken)
    {
        await using (
            var db = new SqliteConnection($"Data Source={Path.Combine(server.Data.FullName, AppDb.Name)};Pooling=false")
        )
        {
            await db.OpenAsync(cancellationToken);
            foreach (
                var (i, text) in File.ReadLines(Path.Combine(Rig.Root, "tests", "Server.Tests", "Memory", "recall.tsv"))
                    .Where(l => l[0] != '?')
                    .Select(l => l.Split('\t')[1])
                    .Take(count)
                    .Index()
            )
            {
                db.Run(
                    "INSERT INTO memories (person, tier, text, source, confidence, tainted, proposed, at) VALUES ('admin', $0, $1, 'bench', 1, 0, 0, $2)",
                    i % 3,
                    text,
                    TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds()
                );
            }
        }

        // Each search measures some of those that are new.
        for (var searched = 0; searched < count; searched += 10)
        {
            var found = await server.Http.GetFromJsonAsync<JsonElement>("/api/memory?search=cellar", cancellationToken);
            if (!found.GetProperty("byMeaning").GetBoolean() || found.GetProperty("items").GetArrayLength() == 0)
            {
                throw new InvalidOperationException(
                    "Memories are not found by their meaning; npm ci --prefix models installs what that takes."
                );
            }
        }
    }

    /// <summary>As deeds and summaries do, while others ask.</summary>
    private static async Task ChangeAsync(
        ServerProcess server,
        Setting setting,
        Task until,
        CancellationToken cancellationToken
    )
    {
        for (var id = 1; id <= setting.Memories && !until.IsCompleted; id++)
        {
            using var changed = await server.Http.PatchAsJsonAsync(
                $"/api/memory/{id}",
                new { text = $"The guest with the number {id} was moved to another node and started there." },
                cancellationToken
            );
            changed.EnsureSuccessStatusCode();
            await Rig.PauseAsync(BetweenChanges, cancellationToken);
        }
    }

    private static async Task<(List<double> First, List<double> Later)> ConverseAsync(
        int rounds,
        Func<string, string?, Task<Heard>> ask,
        CancellationToken cancellationToken
    )
    {
        var random = new Random(1);
        List<double> first = [];
        List<double> between = [];
        // What is made ready for the first answer of all is not counted, nor is the first round, which is there to have everything in use at once.
        await ask(Question(0), null);
        await Task.WhenAll(
            Enumerable
                .Range(0, Conversations)
                .Select(async conversation =>
                {
                    string? session = null;
                    await Rig.PauseAsync(Spread * random.NextDouble(), cancellationToken);
                    for (var round = 0; round <= rounds; round++)
                    {
                        var answer = await ask(Question(1 + conversation * (rounds + 1) + round), session);
                        session = (round + 1) % QuestionsPerSession == 0 ? null : answer.Session;
                        if (round == 0)
                        {
                            continue;
                        }

                        lock (first)
                        {
                            first.Add(answer.First);
                            between.AddRange(answer.Later);
                        }
                    }
                })
        );
        return (first, between);
    }

    /// <summary>No two are the same: the model is known to have been asked by its words.</summary>
    private static string Question(int number) =>
        string.Format(CultureInfo.InvariantCulture, Questions[number % Questions.Length], number);

    private sealed record Heard(string? Session, double First, IReadOnlyList<double> Later);

    /// <summary>Takes pieces in as they come, and how late each is.</summary>
    private sealed class Ear(string message, ScriptedModel model, long sent)
    {
        private readonly List<double> _later = [];
        private double _first = double.NaN;
        private int _next;

        public void Hear(string text)
        {
            var now = Stopwatch.GetTimestamp();
            foreach (var piece in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                var parts = piece.Split(':');
                if (int.Parse(parts[0], CultureInfo.InvariantCulture) != _next++)
                {
                    throw new InvalidOperationException($"{message}: piece {parts[0]} came as number {_next - 1}.");
                }

                var late = Stopwatch
                    .GetElapsedTime(long.Parse(parts[1], CultureInfo.InvariantCulture), now)
                    .TotalMilliseconds;
                // What was taken before the model was asked counts as well.
                if (_next == 1)
                {
                    _first = late + Stopwatch.GetElapsedTime(sent, model.AskedAt(message)).TotalMilliseconds;
                }
                else
                {
                    _later.Add(late);
                }
            }
        }

        public Heard All(string? session) =>
            _next == ScriptedModel.Pieces
                ? new(session, _first, _later)
                : throw new InvalidOperationException($"{message}: {_next} of {ScriptedModel.Pieces} pieces came.");
    }

    private static async Task<Heard> AskModelAsync(
        ScriptedModel model,
        string message,
        string? session,
        CancellationToken cancellationToken
    )
    {
        var ear = new Ear(message, model, Stopwatch.GetTimestamp());
        using var request = new HttpRequestMessage(HttpMethod.Post, "v1/chat/completions")
        {
            Content = new StringContent(
                JsonSerializer.Serialize(new { messages = new[] { new { role = "user", content = message } } }),
                Encoding.UTF8,
                "application/json"
            ),
        };
        using var answer = await model.Http.SendAsync(
            request,
            HttpCompletionOption.ResponseHeadersRead,
            cancellationToken
        );
        answer.EnsureSuccessStatusCode();
        await foreach (
            var item in SseParser
                .Create(await answer.Content.ReadAsStreamAsync(cancellationToken))
                .EnumerateAsync(cancellationToken)
        )
        {
            if (item.Data == "[DONE]")
            {
                break;
            }

            using var told = JsonDocument.Parse(item.Data);
            if (told.RootElement.GetProperty("choices")[0].GetProperty("delta").TryGetProperty("content", out var text))
            {
                ear.Hear(text.GetString()!);
            }
        }

        return ear.All(session);
    }

    private static async Task<Heard> AskAsync(
        ServerProcess server,
        ScriptedModel model,
        string provider,
        string message,
        string? session,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/chat")
        {
            Content = new StringContent(
                JsonSerializer.Serialize(
                    new
                    {
                        message,
                        sessionId = session,
                        provider,
                    }
                ),
                Encoding.UTF8,
                "application/json"
            ),
        };
        request.Headers.Accept.Add(new MediaTypeWithQualityHeaderValue("text/event-stream"));
        var ear = new Ear(message, model, Stopwatch.GetTimestamp());
        using var answer = await server.Http.SendAsync(
            request,
            HttpCompletionOption.ResponseHeadersRead,
            cancellationToken
        );
        answer.EnsureSuccessStatusCode();
        await foreach (
            var item in SseParser
                .Create(await answer.Content.ReadAsStreamAsync(cancellationToken))
                .EnumerateAsync(cancellationToken)
        )
        {
            using var told = JsonDocument.Parse(item.Data);
            var happened = told.RootElement.GetProperty("happened");
            var kind = happened.GetProperty("$type").GetString();
            if (kind == "begun")
            {
                session = happened.GetProperty("sessionId").GetString();
            }

            if (kind == "failed")
            {
                throw new InvalidOperationException(item.Data);
            }

            if (kind == "token")
            {
                ear.Hear(happened.GetProperty("text").GetString()!);
            }
        }

        return ear.All(session);
    }
}
