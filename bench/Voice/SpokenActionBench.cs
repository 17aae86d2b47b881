using System.Collections.Concurrent;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Server.Tests.Server.Voice;
using Jarvis.Server.Voice;

namespace Jarvis.Bench.Voice;

/// <summary>
/// Counts the spoken requests for an action that the embedded recognizer accepts with a wrong transcript. The
/// recognizer was not tuned on these sentences.
/// </summary>
internal static class SpokenActionBench
{
    private static readonly string[] Actions = ["start", "stop", "restart", "reboot", "shut down"];
    private static readonly string[] PoliteWords = ["please", "can", "could", "you"];
    private static readonly (string Spoken, string Written)[] Guests =
    [
        ("web", "web"),
        ("files", "files"),
        ("spare", "spare"),
        ("v m one oh five", "vm 105"),
        ("container one oh three", "container 103"),
    ];

    public static IEnumerable<Scenario> Scenarios => [new("spoken-actions", ["voice.actions"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartAsync(
            rig,
            ["--scenario", "three-nodes"],
            cancellationToken
        );
        await using var server = await ServerProcess.StartWithClusterAsync(
            rig,
            simulator,
            VoiceBench.Settings,
            cancellationToken
        );
        await server.SignInAsync(cancellationToken);
        var requests =
            from action in Actions
            from guest in Guests
            from voice in SpokenCommands.Voices.Take(rig.Quick ? 1 : SpokenCommands.Voices.Count)
            from noisy in (bool[])[false, true]
            select new Request($"can you {action} {guest.Spoken}", $"{action} {guest.Written}", voice, noisy);
        var results = new ConcurrentBag<(Request Request, string Transcript)>();
        await Parallel.ForEachAsync(requests, cancellationToken, async (request, cancellationToken) =>
            results.Add((request, await TranscribeAsync(server, request, cancellationToken)))
        );

        var rejected = results.Count(r => r.Transcript.Length == 0);
        var wrong = results
            .Where(r => r.Transcript.Length > 0 && Normalize(r.Transcript) != Normalize(r.Request.Expected))
            .ToList();
        var examples = wrong.Select(r => $"; {r.Request.Voice}: “{r.Transcript}” for “{r.Request.Spoken}”");
        return
        [
            new(
                "voice.actions",
                wrong.Count,
                $"of {results.Count}, {wrong.Count(r => r.Request.Noisy)} of them with fan noise; "
                    + $"{rejected} more were not understood{string.Concat(examples)}"
            ),
        ];
    }

    private static async Task<string> TranscribeAsync(
        ServerProcess server,
        Request request,
        CancellationToken cancellationToken
    )
    {
        var clip = await SpokenCommands.SynthesizeAsync(
            request.Spoken,
            request.Voice,
            PcmAudio.MicrophoneRate / 2,
            cancellationToken
        );
        await using var client = await VoiceClient.ConnectAsync(server, "push", cancellationToken);
        return await client.TranscribeAsync(request.Noisy ? SpokenCommands.AddNoise(clip) : clip);
    }

    /// <summary>Removes the differences that do not change the request.</summary>
    private static string Normalize(string transcript) =>
        string.Join(' ', transcript.Split(' ').Where(word => !PoliteWords.Contains(word)))
            .Replace("reboot", "restart", StringComparison.Ordinal);

    private sealed record Request(string Spoken, string Expected, string Voice, bool Noisy);
}
