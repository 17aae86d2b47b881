using System.Collections.Concurrent;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Server.Voice;

/// <summary>End-to-end tests of spoken commands, from audio to their effect on the simulated cluster.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class VoiceCommandTests(ITestOutputHelper output)
{
    private const int MaxConcurrentPasses = 4;

    [Fact]
    public async Task Commands_are_recognized_and_executed_in_every_voice()
    {
        ConcurrentQueue<Attempt> attempts = [];
        await Parallel.ForEachAsync(
            GetPasses(),
            new ParallelOptions
            {
                MaxDegreeOfParallelism = MaxConcurrentPasses,
                CancellationToken = ToolRig.Cancellation,
            },
            async (pass, _) => (await RunPassAsync(pass)).ForEach(attempts.Enqueue)
        );

        var words = attempts.Sum(a => a.Command.Heard.Split(' ').Length);
        var wordErrors = attempts.Sum(a => a.WordErrors);
        var wrong = attempts.Where(a => a.WordErrors > 0).ToList();
        var falseAccepts = wrong.Where(a => a.Command.Heard.Length == 0).ToList();
        output.WriteLine($"{wordErrors} of {words} words wrong\n{string.Join('\n', wrong)}");
        Assert.True(falseAccepts.Count == 0, string.Join('\n', falseAccepts));
        Assert.True(wordErrors <= words / 50, string.Join('\n', wrong));
    }

    /// <summary>Returns groups of commands. Each group is spoken to a cluster of its own.</summary>
    private static IEnumerable<IReadOnlyList<Attempt>> GetPasses() =>
        Bench.Long
            ? from voice in SpokenCommands.Voices
            from noisy in new[] { false, true }
            select SpokenCommands.All.Select(c => new Attempt(c, voice, noisy)).ToList()
            :
            [
                [
                    .. SpokenCommands.Voices.Select(
                        (voice, i) => new Attempt(SpokenCommands.All[12 * i + 2], voice, false)
                    ),
                ],
            ];

    private static async Task<List<Attempt>> RunPassAsync(IReadOnlyList<Attempt> pass)
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        List<Attempt> results = [];
        foreach (var attempt in pass)
        {
            results.Add(await SpeakAsync(rig, attempt));
        }

        // A recognized command takes effect in the cluster.
        if (results.Exists(a => a.Transcript == "start spare"))
        {
            Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
        }

        return results;
    }

    /// <summary>Speaks a command, and checks its tool calls if it was recognized.</summary>
    private static async Task<Attempt> SpeakAsync(ToolRig rig, Attempt attempt)
    {
        // The clock runs while commands are recognized, so one token would expire during a pass.
        rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        var clip = await SpeechClips.SynthesizeAsync(attempt.Command.Output, attempt.Voice);
        var transcript = await device.SayAsync(rig, attempt.IsNoisy ? SpokenCommands.AddNoise(clip) : clip) ?? "";
        if (
            device.Session is not null
            && (await device.GetLastLineAsync(rig))
                .GetProperty("text")
                .ToString()
                .EndsWith("Say yes to confirm.", StringComparison.Ordinal)
        )
        {
            await device.ConfirmAsync(rig);
        }

        await device.FinishActionsAsync(rig);

        var result = attempt with { Transcript = transcript };
        if (result.WordErrors == 0 && transcript.Length > 0)
        {
            // Challenge words are answered without a conversation.
            var tools = device.Session is { } session ? await GetToolCallsAsync(rig, session) : "";
            Assert.StartsWith(
                $"{transcript}: {attempt.Command.Tools}",
                $"{transcript}: {tools}",
                StringComparison.Ordinal
            );
        }

        return result;
    }

    /// <summary>
    /// Returns the tool calls, with arguments, of the answer to the last message. Results of earlier calls may follow
    /// that answer.
    /// </summary>
    private static async Task<string> GetToolCallsAsync(ToolRig rig, string session)
    {
        var lines = (await rig.Cluster.RequestAsync($"/api/chat/sessions/{session}"))
            .GetProperty("lines")
            .EnumerateArray()
            .ToList();
        var answer = lines[lines.FindLastIndex(l => l.GetProperty("role").GetString() == "user") + 1];
        return string.Join(
            "; ",
            answer
                .GetProperty("tools")
                .EnumerateArray()
                .Select(t =>
                    string.Join(
                        ' ',
                        t.GetProperty("args")
                            .EnumerateObject()
                            .Select(a => a.Value.ToString())
                            .Prepend(t.GetProperty("name").GetString())
                    )
                )
        );
    }

    private sealed record Attempt((string Output, string Heard, string Tools) Command, string Voice, bool IsNoisy)
    {
        public string Transcript { get; init; } = "";

        public int WordErrors => SpokenCommands.CountWordErrors(Command.Heard, Transcript);

        public override string ToString() =>
            $"{Voice}{(IsNoisy ? ", noisy" : "")}: “{Transcript}” for “{Command.Output}”";
    }
}
