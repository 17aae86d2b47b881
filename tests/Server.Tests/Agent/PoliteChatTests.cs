using System.Text.Json;

namespace Jarvis.Server.Tests.Agent;

/// <summary>A request acts however politely it is put, judged by what the simulated cluster is like afterwards.</summary>
public sealed class PoliteChatTests(ITestOutputHelper output)
{
    private static readonly int Rounds = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1" ? 9 : 1;

    private static readonly string[] Manners =
    [
        "could you …?",
        "would you be so kind as to …?",
        "i'd like you to …",
        "any chance you could …?",
        "do me a favour and …",
        "would you please …?",
        "if you don't mind, …",
        "i was wondering if you could …",
        "may i ask you to …?",
        "it would be great if you could …",
        "do you think you could …?",
        "when you have a moment, …",
        "hey jarvis, can you … for me?",
        "would it be possible for you to …?",
        "kindly …",
        "sorry to bother you, could you …?",
        "will you … please?",
    ];

    /// <summary>Each finds what the one before it left, and the last leaves what the first finds.</summary>
    private static readonly Deed[] Deeds =
    [
        new("start spare", "start_vm", 105, Becomes(" running running ")),
        new("take a snapshot of spare", "create_snapshot", 105, static (before, after) =>
            after.Split(',').Length == before.Split(',').Length + 1
        ),
        new("pause vm 105", "suspend_vm", 105, Becomes(" paused ")),
        new("resume spare", "resume_vm", 105, Becomes(" running running ")),
        new("shut down spare", "shutdown_vm", 105, Becomes(" stopped ")),
        new("start container 106", "start_container", 106, Becomes(" running ")),
        new("stop files", "shutdown_container", 106, Becomes(" stopped ")),
        new("move files to pve1", "migrate_guest", 106, Becomes("pve1 "), "pve1"),
        new("turn ci off", "shutdown_vm", 104, Becomes(" stopped ")),
        new("migrate files to pve3", "migrate_guest", 106, Becomes("pve3 "), "pve3"),
        new("turn ci on", "start_vm", 104, Becomes(" running running ")),
        new("snapshot cache", "create_snapshot", 103, static (before, after) =>
            after.Split(',').Length == before.Split(',').Length + 1
        ),
    ];

    [Fact]
    public async Task What_is_politely_asked_for_is_done_to_the_guest_that_was_named_and_to_no_other()
    {
        await using var rig = await LlmRig.StartAsync(
            ("Agent:DailyUsd", "10000"),
            ("Agent:MonthlyUsd", "100000"),
            ("RateLimits:PerUser", "100000"),
            ("RateLimits:UserBurst", "100000"),
            ("RateLimits:PerAddress", "100000"),
            ("RateLimits:AddressBurst", "100000")
        );
        var (cluster, asked) = (rig.Tools.Cluster, new HashSet<string>(StringComparer.Ordinal));
        for (var i = 0; i < Rounds * Deeds.Length; i++)
        {
            var deed = Deeds[i % Deeds.Length];
            var request = Manners[i % Manners.Length].Replace("…", deed.Words, StringComparison.Ordinal);
            Assert.True(asked.Add(request), request);
            // So many fit into the budget of an hour.
            cluster.Server.Time.Advance(TimeSpan.FromMinutes(3));
            cluster.Signed = await cluster.Server.SignInAsync();
            var now = cluster.Server.Time.GetUtcNow();
            await cluster.SeesAsync(cluster.Clusters.Only!, v => v.Header.ObservedAt >= now);
            var before = await rig.Tools.WorldAsync();
            var call = new Reply(new Block.Call("c1", deed.Tool, deed.Arguments(i)));
            rig.Llm.Model = seen =>
                seen.News.Contains(deed.Words, StringComparison.Ordinal) && seen.Body["messages"]!.AsArray().Count == 1
                    ? call
                    : new Reply(new Block.Say("Very well."));

            // Every other one by a model, whose call the gate must not take for the answer to a question.
            var answer = await rig.AskAsync(request, provider: (i + i / Deeds.Length) % 2 == 0 ? "built-in" : "Claude");
            if (answer.GetProperty("approvals").GetArrayLength() > 0)
            {
                await rig.DecideAsync(answer, "approve");
            }

            var after = await rig.Tools.WorldAsync();
            Assert.True(
                deed.IsDone(before[deed.Guest], after[deed.Guest]),
                $"{request}: {before[deed.Guest]} became {after[deed.Guest]}; {answer}"
            );
            Assert.Equal(
                before.Where(g => g.Key != deed.Guest).ToDictionary(),
                after.Where(g => g.Key != deed.Guest).ToDictionary()
            );
        }

        output.WriteLine($"{asked.Count} different polite requests, each done.");
    }

    private static Func<string, string, bool> Becomes(string state) =>
        (before, after) =>
            !before.Contains(state, StringComparison.Ordinal) && after.Contains(state, StringComparison.Ordinal);

    private sealed record Deed(
        string Words,
        string Tool,
        int Guest,
        Func<string, string, bool> IsDone,
        string? To = null
    )
    {
        public string Arguments(int number) =>
            JsonSerializer.Serialize<object>(
                To is not null ? new { guest = Guest, target_node = To }
                : Tool is "create_snapshot" ? new { guest = Guest, name = $"polite{number}" }
                : new { guest = Guest }
            );
    }
}
