using System.Globalization;
using System.Net.Http.Json;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Server.Tests.Server.Voice;
using Jarvis.Server.Voice;

namespace Jarvis.Bench.Voice;

/// <summary>Measures voice response latency and memory, using only the embedded speech engines.</summary>
internal static class VoiceBench
{
    private const int ClientCount = 4;
    private const int MaxIndexSeconds = 300;
    private static readonly TimeSpan MaxIdleCpuPerSecond = TimeSpan.FromMilliseconds(200);
    private static readonly string[] Questions =
    [
        "how is the cluster",
        "which guests are stopped",
        "is everything okay",
        "how many guests are running",
        "do we have quorum",
    ];

    public static readonly Dictionary<string, string> Settings = new()
    {
        ["Jarvis__Voice__ModelFolder"] = Path.Combine(Rig.Root, "artifacts", "models"),
    };

    public static IEnumerable<Scenario> Scenarios =>
        [new("answering", ["voice.first", "voice.four", "voice.memory"], MeasureLatencyAsync)];

    private static async Task<IReadOnlyList<Figure>> MeasureLatencyAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 3, 30, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, Settings, cancellationToken);
        List<PcmAudio> questions = [];
        foreach (var question in Questions)
        {
            questions.Add(
                (
                    await new FliteTextToSpeech("slt")
                        .SynthesizeAsync($"hey jarvis {question}", 1, cancellationToken)
                        .ConcatAsync()
                ).Resample(PcmAudio.MicrophoneRate)
            );
        }

        List<VoiceClient> clients = [];
        try
        {
            // Each client signs in separately to get its own conversation.
            for (var i = 0; i < ClientCount; i++)
            {
                await server.SignInAsync(cancellationToken);
                clients.Add(await VoiceClient.ConnectAsync(server, "wake", cancellationToken));
            }

            // Warms up the chat, whose first-answer cost is unrelated to speech.
            (
                await server.Http.PostAsJsonAsync("/api/chat", new { message = Questions[0] }, cancellationToken)
            ).EnsureSuccessStatusCode();
            await WaitForSearchIndexAsync(server, cancellationToken);
            var before = ProcessLoad.Megabytes(server.Id).Resident;
            // Each client's first question loads the speech models.
            await Task.WhenAll(clients.Select(s => s.AskAsync(questions[0])));
            List<VoiceLatency> singleClient = [];
            for (var i = 0; i < 8 * rig.Repetitions; i++)
            {
                singleClient.Add(await clients[0].AskAsync(questions[i % questions.Count]));
            }

            var concurrent = await Task.WhenAll(
                clients.Select(
                    async (client, offset) =>
                    {
                        List<VoiceLatency> latencies = [];
                        for (var i = 0; i < 4 * rig.Repetitions; i++)
                        {
                            latencies.Add(await client.AskAsync(questions[(offset + i) % questions.Count]));
                        }

                        return latencies;
                    }
                )
            );
            var all = concurrent.SelectMany(t => t).ToList();
            return
            [
                new(
                    "voice.first",
                    FirstAudioTimes(singleClient).Percentile(0.95),
                    $"{DescribeStages(singleClient)}, including 300 ms of silence to detect the end of speech"
                ),
                new("voice.four", FirstAudioTimes(all).Percentile(0.95), DescribeStages(all)),
                new(
                    "voice.memory",
                    ProcessLoad.Megabytes(server.Id).Resident - before,
                    $"after {ClientCount} concurrent speakers"
                ),
            ];
        }
        finally
        {
            foreach (var client in clients)
            {
                await client.DisposeAsync();
            }
        }
    }

    /// <summary>An installation's first question starts the embedding of the search index, which keeps one core busy.</summary>
    private static async Task WaitForSearchIndexAsync(ServerProcess server, CancellationToken cancellationToken)
    {
        for (var second = 0; second < MaxIndexSeconds; second++)
        {
            var before = ProcessLoad.GetCpuTime(server.Id);
            await Rig.PauseAsync(TimeSpan.FromSeconds(1), cancellationToken);
            if (ProcessLoad.GetCpuTime(server.Id) - before < MaxIdleCpuPerSecond)
            {
                return;
            }
        }

        throw new TimeoutException("The server did not become idle after its first answer.");
    }

    private static List<double> FirstAudioTimes(List<VoiceLatency> latencies) =>
        [.. latencies.Select(w => w.FirstAudio)];

    private static string DescribeStages(List<VoiceLatency> latencies) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{latencies.Count} questions; medians: end of speech at "
                + $"{latencies.Select(w => w.EndOfSpeech).ToList().Median():0} ms, transcript at "
                + $"{latencies.Select(w => w.Transcript).ToList().Median():0} ms, first audio at "
                + $"{FirstAudioTimes(latencies).Median():0} ms"
        );
}
