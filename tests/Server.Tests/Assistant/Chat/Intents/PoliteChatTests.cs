using System.Text.Json;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>
/// A request runs however politely it is worded. The tests check the resulting state of the simulated cluster.
/// </summary>
public sealed class PoliteChatTests(ITestOutputHelper output)
{
    private static readonly int Rounds = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1" ? 9 : 1;

    private static readonly string[] PoliteTemplates =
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

    /// <summary>
    /// Each action starts from the state that the previous one left, and the last restores the initial power states.
    /// </summary>
    private static readonly GuestAction[] Actions =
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
    public async Task A_polite_request_changes_only_the_named_guest()
    {
        await using var rig = await LlmRig.StartAsync(("Agent:DailyUsd", "10000"), ("Agent:MonthlyUsd", "100000"));
        var (cluster, sentRequests) = (rig.Tools.Cluster, new HashSet<string>(StringComparer.Ordinal));
        for (var i = 0; i < Rounds * Actions.Length; i++)
        {
            var action = Actions[i % Actions.Length];
            var request = PoliteTemplates[i % PoliteTemplates.Length]
                .Replace("…", action.Phrase, StringComparison.Ordinal);
            Assert.True(sentRequests.Add(request), request);
            // Spaces the actions out to stay within the hourly write budget.
            cluster.Server.Time.Advance(TimeSpan.FromMinutes(3));
            cluster.Signed = await cluster.Server.SignInAsync();
            var now = cluster.Server.Time.GetUtcNow();
            await cluster.WaitForViewAsync(cluster.Clusters.Only!, v => v.Header.ObservedAt >= now);
            var before = await rig.Tools.GetGuestStatesAsync();
            var call = new LlmReply(new LlmBlock.ToolCall("c1", action.Tool, action.Arguments(i)));
            rig.Llm.Fallback = modelRequest =>
                modelRequest.NewMessages.Contains(action.Phrase, StringComparison.Ordinal)
                && modelRequest.Body["messages"]!.AsArray().Count == 1
                    ? call
                    : new LlmReply(new LlmBlock.Output("Very well."));

            // Every second request goes to a model. The gate must not treat its call as a response to a question.
            var answer = await rig.AskAsync(
                request,
                provider: (i + i / Actions.Length) % 2 == 0 ? "built-in" : "Claude"
            );
            if (answer.GetProperty("approvals").GetArrayLength() > 0)
            {
                await rig.DecideAsync(answer, "approve");
            }

            var after = await rig.Tools.GetGuestStatesAsync();
            Assert.True(
                action.IsDone(before[action.Guest], after[action.Guest]),
                $"{request}: {before[action.Guest]} became {after[action.Guest]}; {answer}"
            );
            Assert.Equal(
                before.Where(g => g.Key != action.Guest).ToDictionary(),
                after.Where(g => g.Key != action.Guest).ToDictionary()
            );
        }

        output.WriteLine($"{sentRequests.Count} different polite requests, all completed.");
    }

    private static Func<string, string, bool> Becomes(string state) =>
        (before, after) =>
            !before.Contains(state, StringComparison.Ordinal) && after.Contains(state, StringComparison.Ordinal);

    private sealed record GuestAction(
        string Phrase,
        string Tool,
        int Guest,
        Func<string, string, bool> IsDone,
        string? TargetNode = null
    )
    {
        public string Arguments(int number) =>
            JsonSerializer.Serialize<object>(
                TargetNode is not null ? new { guest = Guest, target_node = TargetNode }
                : Tool is "create_snapshot" ? new { guest = Guest, name = $"polite{number}" }
                : new { guest = Guest }
            );
    }
}
