using Jarvis.Gate.Hosting;
using Jarvis.Platform.Core;
using Jarvis.Server.Cli;

namespace Jarvis.Server.Tests.Server.Cli;

public sealed class InterruptedKeywordResetTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("jarvis-keyword-");

    [Fact]
    public async Task An_interrupted_reset_reports_that_the_request_is_still_pending()
    {
        var testToken = TestContext.Current.CancellationToken;
        var data = new DataFolder(_folder.FullName);
        await File.WriteAllBytesAsync(data.File("safety.db"), [], testToken);
        using var serverLock = data.AcquireLock();
        using var interrupt = new CancellationTokenSource();
        await using var errors = new StringWriter();

        var run = CliCommands.RunAsync(
            ["keyword", "reset", "--data", data.Path],
            new(() => null, TextWriter.Null, errors),
            interrupt.Token
        );
        await Polling.UntilAsync("the signal file", () =>
            run.IsCompleted || File.Exists(data.File(PassphraseResetWatcher.SignalFileName))
        );

        await interrupt.CancelAsync();

        Assert.Equal(CliCommands.Interrupted, await run);
        Assert.Contains("will still remove the approval passphrase", errors.ToString(), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
