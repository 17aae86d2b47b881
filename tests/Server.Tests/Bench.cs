using System.Diagnostics;
using System.Text.Json;

namespace Jarvis.Server.Tests;

/// <summary>Runs the benchmark driver, which starts and kills processes.</summary>
internal static class Bench
{
    /// <summary>True under <c>./test.sh --long</c>, which runs the full iteration counts.</summary>
    public static bool Long => Environment.GetEnvironmentVariable("JARVIS_LONG") == "1";

    /// <summary>A command starts several processes, each of which can need minutes on a busy machine.</summary>
    private static TimeSpan HangTimeout => TimeSpan.FromMinutes(Long ? 60 : 10);

    /// <summary>Runs a benchmark command and returns the JSON line that it prints.</summary>
    public static async Task<JsonElement> RunAsync(params string[] args)
    {
        QuickRun.SkipServerTest();
        var cancellationToken = TestContext.Current.CancellationToken;
        using var bench = Process.Start(
            new ProcessStartInfo(GetExecutablePath(), args)
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var errors = bench.StandardError.ReadToEndAsync(cancellationToken);
        try
        {
            var line = await bench
                .StandardOutput.ReadLineAsync(cancellationToken)
                .AsTask()
                .WaitAsync(HangTimeout, cancellationToken);
            return JsonElement.Parse(
                line ?? throw new InvalidOperationException($"The benchmark failed: {await errors}")
            );
        }
        finally
        {
            if (!bench.HasExited)
            {
                bench.Kill(entireProcessTree: true);
            }
        }
    }

    private static string GetExecutablePath()
    {
        var outputFolder = new DirectoryInfo(AppContext.BaseDirectory);
        return Path.Combine(outputFolder.Parent!.Parent!.FullName, "Bench", outputFolder.Name, "Jarvis.Bench");
    }
}
