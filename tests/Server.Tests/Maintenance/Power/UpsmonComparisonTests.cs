using System.Net;
using System.Net.Sockets;
using Jarvis.Maintenance.Power;
using Jarvis.Server.Tests.RealPrograms;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>Sends the same status sequences to Jarvis and to Debian's <c>upsmon</c>, whose shutdown command does nothing.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class UpsmonComparisonTests
{
    private const int SequenceCount = 60;
    private const int MaxParallel = 20;

    /// <summary>Enough for the dead time of both: 15 s at 5 s per poll, and 2 s at a poll per second or slower.</summary>
    private const int SilentPolls = 6;

    private static readonly string[] Statuses =
    [
        "OL",
        "OL",
        "OL LB",
        "OB",
        "OB",
        "OB LB",
        "OB CAL LB",
        "ALARM OL",
        "OL BYPASS",
        "OL OFF",
        "FSD OL",
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Jarvis_decides_as_upsmon_does_except_in_the_documented_cases()
    {
        var program = ExternalProgram.FindOrSkip("nut-client", "upsmon");
        Assert.SkipWhen(Directory.Exists("/run/nut"), "NUT is installed here, and upsmon would use its PID file.");
        var random = new Random(1);
        var sequences = Enumerable.Range(0, SequenceCount).Select(_ => CreateSequence(random)).ToList();
        List<(string?[] Sequence, bool Upsmon, bool Jarvis)> results = [];

        foreach (var batch in sequences.Chunk(MaxParallel))
        {
            var decisions = await Task.WhenAll(batch.Select(sequence => AskUpsmonAsync(program, sequence)));
            results.AddRange(batch.Zip(decisions, (sequence, upsmon) => (sequence, upsmon, AskJarvis(sequence))));
        }

        var differences = results
            .Where(result => result.Upsmon != result.Jarvis)
            .Select(result =>
                (
                    Sequence: string.Join(", ", result.Sequence.Select(status => status ?? "-")),
                    Reason: Explain(result.Sequence, result.Upsmon)
                )
            )
            .ToList();
        TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', differences));
        Assert.All(differences, difference => Assert.NotNull(difference.Reason));
        Assert.Contains(results, result => result is { Upsmon: true, Jarvis: true });
        Assert.Contains(results, result => result is { Upsmon: false, Jarvis: false });
    }

    /// <summary>A null status is a failed poll. Silence comes only at the end, so that no decision depends on its length.</summary>
    private static string?[] CreateSequence(Random random) =>
        [.. random.GetItems(Statuses, random.Next(1, 6)), .. new string?[random.Next(2) * SilentPolls]];

    private static string? Explain(string?[] sequence, bool hasUpsmonShutDown)
    {
        var statuses = sequence.OfType<string>().ToList();
        if (!hasUpsmonShutDown)
        {
            return statuses.SkipLast(1).Contains("OB CAL LB") ? "a cut after a battery test" : null;
        }

        if (statuses[0] is "FSD OL")
        {
            return "FSD in the first reading";
        }

        var isUnprotected = statuses[^1] is "OB CAL LB" or "ALARM OL" or "OL BYPASS" or "OL OFF";
        return isUnprotected && sequence[^1] is null ? "silence without a reported cut" : null;
    }

    private static bool AskJarvis(string?[] sequence)
    {
        var player = new UpsPlayer(new("rack", ShutdownChargePercent: 0, ShutdownRuntimeMinutes: 0));
        return sequence.Any(status => player.Poll(new UpsReading(status)) is PowerPlanStep.ShutDown);
    }

    private static async Task<bool> AskUpsmonAsync(string program, string?[] sequence)
    {
        using var folder = new TestFolder();
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();

        // Only a sequence that ends in silence on battery needs the dead time, and its result is a shutdown either way.
        var isSilentOnBattery = sequence[^1] is null && sequence[^(SilentPolls + 1)] is "OB";
        await File.WriteAllLinesAsync(
            folder.File("upsmon.conf"),
            [
                $"MONITOR rack@127.0.0.1:{((IPEndPoint)listener.LocalEndpoint).Port} 1 monitor secret primary",
                "SHUTDOWNCMD /bin/true",
                "POLLFREQ 1",
                "POLLFREQALERT 1",
                $"DEADTIME {(isSilentOnBattery ? 2 : 3600)}",
                .. "ONLINE ONBATT LOWBATT FSD COMMOK COMMBAD SHUTDOWN REPLBATT NOCOMM NOPARENT CAL OFF NOTOFF NOTCAL BYPASS NOTBYPASS ALARM NOTALARM"
                    .Split(' ')
                    .Select(type => $"NOTIFYFLAG {type} IGNORE"),
            ],
            Cancellation
        );
        await using var upsmon = ExternalProgram.Start(
            "/usr/bin/env",
            $"NUT_CONFPATH={folder.Path}",
            $"LD_LIBRARY_PATH={Path.Combine(Path.GetDirectoryName(program)!, "..", "lib")}",
            program,
            "-F",
            "-p"
        );
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(TestTimeout.Hang);
        return await ServeAsync(listener, new(sequence), timeout.Token);
    }

    /// <summary>Answers each poll with the next status. Returns whether upsmon set the forced shutdown before the end.</summary>
    private static async Task<bool> ServeAsync(
        TcpListener listener,
        Queue<string?> statuses,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            using var client = await listener.AcceptTcpClientAsync(cancellationToken);
            using var reader = new StreamReader(client.GetStream());
            await using var writer = new StreamWriter(client.GetStream()) { AutoFlush = true, NewLine = "\n" };
            while (await reader.ReadLineAsync(cancellationToken) is { } line)
            {
                var isPoll = line is "GET VAR rack ups.status";
                if (line is "FSD rack" || (isPoll && statuses.Count == 0))
                {
                    return !isPoll;
                }

                var answer = line.Split(' ')[0] switch
                {
                    _ when isPoll => statuses.Dequeue() is { } status
                        ? $"VAR rack ups.status \"{status}\""
                        : "ERR DATA-STALE",
                    "USERNAME" or "PASSWORD" or "LOGIN" or "PRIMARY" or "MASTER" => "OK",
                    "STARTTLS" => "ERR FEATURE-NOT-CONFIGURED",
                    _ => "ERR VAR-NOT-SUPPORTED",
                };
                await writer.WriteLineAsync(answer.AsMemory(), cancellationToken);
            }
        }
    }
}
