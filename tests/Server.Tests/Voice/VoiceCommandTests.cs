using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Voice;

/// <summary>End-to-end tests of spoken commands, from audio to their effect on the simulated cluster.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class VoiceCommandTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Commands_are_recognized_and_executed_in_every_voice()
    {
        List<string> misrecognized = [];
        List<string> falseAccepts = [];
        var (words, wordErrors) = (0, 0);
        foreach (var pass in Passes())
        {
            await using var rig = await TestVoiceDevice.StartRigAsync();
            var startedSpare = false;
            foreach (var (command, voice, noisy) in pass)
            {
                // The clock runs while commands are recognized, so one token would expire during a pass.
                rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();
                await using var device = await TestVoiceDevice.ConnectAsync(rig);
                var clip = await SpeechClips.SynthesizeAsync(command.Said, voice);
                var transcript = await device.SayAsync(rig, noisy ? SpokenCommands.AddNoise(clip) : clip) ?? "";
                await device.FinishActionsAsync(rig);
                // Challenge words are answered without a conversation.
                var tools = device.Session is { } session ? await GetToolCallsAsync(rig, session) : "";
                var errors = SpokenCommands.CountWordErrors(command.Heard, transcript);
                startedSpare |= transcript == "start spare";
                (words, wordErrors) = (words + command.Heard.Split(' ').Length, wordErrors + errors);
                if (errors > 0)
                {
                    (command.Heard.Length == 0 ? falseAccepts : misrecognized).Add(
                        $"{voice}{(noisy ? ", noisy" : "")}: “{transcript}” for “{command.Said}”"
                    );
                }
                else if (command.Heard.Length > 0)
                {
                    Assert.StartsWith(
                        $"{transcript}: {command.Tools}",
                        $"{transcript}: {tools}",
                        StringComparison.Ordinal
                    );
                }
            }

            // A recognized command takes effect in the cluster.
            if (startedSpare)
            {
                Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
            }
        }

        output.WriteLine($"{wordErrors} of {words} words wrong\n{string.Join('\n', misrecognized)}");
        Assert.True(falseAccepts.Count == 0, string.Join('\n', falseAccepts));
        Assert.True(wordErrors <= words / 50, string.Join('\n', misrecognized));
    }

    private static IEnumerable<
        IReadOnlyList<((string Said, string Heard, string Tools) Command, string Voice, bool Noisy)>
    > Passes() =>
        Bench.Long
            ? from voice in SpokenCommands.Voices
            from noisy in new[] { false, true }
            select SpokenCommands.All.Select(c => (c, voice, noisy)).ToList()
            :
            [
                [.. SpokenCommands.Voices.Select((voice, i) => (SpokenCommands.All[12 * i + 2], voice, false))],
            ];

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
}
