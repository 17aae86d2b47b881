using System.Diagnostics;

namespace Jarvis.Architecture;

public sealed class TestInterruptionTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_interrupted_run_ends_a_program_that_ignores_SIGTERM()
    {
        const string Script = """
            set -euo pipefail
            results=unused level=default pattern=
            source "$1"
            start_lane bash -c 'trap "" TERM; echo started; exec sleep 600'
            read -r _
            stop_lanes
            echo stopped
            """;
        var start = new ProcessStartInfo("bash", ["-c", Script, "bash", Repository.FullPath("eng/test/report.sh")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        Assert.Equal("started", await process.StandardOutput.ReadLineAsync(Cancellation));

        await process.StandardInput.WriteLineAsync();

        // The output ends only when the program, which shares it, has exited.
        var output = process.StandardOutput.ReadToEndAsync(Cancellation);
        Assert.Equal("stopped\n", await output.WaitAsync(TestTimeout.Hang, Cancellation));
    }
}
