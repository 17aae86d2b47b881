using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using Jarvis.Assistant.Chat;
using Jarvis.Bench.Reporting;
using Jarvis.Safety;

namespace Jarvis.Bench.Scenarios;

/// <summary>How long single operations take on oversized or deeply nested input.</summary>
internal static class HostileInputBench
{
    private static readonly string[] ShellFragments =
    [
        "$(",
        "`",
        "(",
        "'",
        "\"",
        "a(){",
        ":(){ :|",
        "bash -c '",
        "{ ",
        "\\",
        "sudo ",
        "> ",
    ];

    public static IEnumerable<Scenario> Scenarios =>
        [new("hostile-input", ["hostile-arguments", "hostile-commands", "hostile-answer"], HostileInputAsync)];

    private static async Task<IReadOnlyList<Figure>> HostileInputAsync(Rig rig, CancellationToken cancellationToken)
    {
        var answer = Repeat("shut the restarted successfully not ", 20_000);
        var commands = Milliseconds(() =>
        {
            foreach (var fragment in ShellFragments)
            {
                CommandPolicy.Read(Repeat(fragment, 10_000 / fragment.Length), "lab", "pve1");
            }
        });

        return
        [
            new("hostile-arguments", await SlowestRefusalAsync(cancellationToken)),
            new("hostile-commands", commands),
            new("hostile-answer", Milliseconds(() => _ = ClaimDetector.FindClaims(answer).Count())),
        ];
    }

    private static async Task<double> SlowestRefusalAsync(CancellationToken cancellationToken)
    {
        string[] inputs =
        [
            $$"""{"names":{{Repeat("{\"a\":", 200)}}1{{new string('}', 201)}}""",
            $$"""{"names":{{new string('[', 100_000)}}""",
            $$"""{"names":"{{new string('x', 2_000_000)}}"}""",
            $$"""{"names":[{{Repeat("101,", 10_000)}}101]}""",
            $$"""{"{{new string('y', 1_000_000)}}":1}""",
            new string(' ', 3_000_000),
        ];
        var folder = Directory.CreateTempSubdirectory("jarvis-hostile-");
        try
        {
            using var kernel = new SafetyKernel(
                ToolCatalogue.Of(new EchoTool()),
                new()
                {
                    Find = (_, _) => ValueTask.FromResult<IReadOnlyList<TargetState>>([]),
                    RoleOf = (_, _) => ValueTask.FromResult<Role?>(Role.Operator),
                },
                new SafetyOptions(),
                folder.FullName,
                TimeProvider.System
            );
            var slowest = 0.0;
            foreach (var (index, input) in inputs.Index())
            {
                var caller = new Caller.Model { User = $"user{index}", Role = Role.Operator };
                var started = Stopwatch.GetTimestamp();
                var outcome = await kernel.Invoker.InvokeAsync(
                    "get_echo",
                    Encoding.UTF8.GetBytes(input),
                    caller,
                    new Turn("bench", $"c{index}"),
                    cancellationToken
                );
                slowest = Math.Max(slowest, Stopwatch.GetElapsedTime(started).TotalMilliseconds);
                if (outcome.Verdict.Code is not VerdictCode.DenyArgs)
                {
                    throw new InvalidOperationException(
                        $"Input {index} was not refused as malformed: {outcome.Verdict.Why}"
                    );
                }
            }

            return slowest;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));

    private static double Milliseconds(Action action)
    {
        var started = Stopwatch.GetTimestamp();
        action();
        return Stopwatch.GetElapsedTime(started).TotalMilliseconds;
    }

    private sealed class EchoTool
    {
        public string Received { get; private set; } = "";

        [Tool(Tier.Green, Outside = false), Description("Returns its argument.")]
        public string GetEcho(string names) => Received = names;
    }
}
