namespace Jarvis.Safety.Tests.Storage;

public sealed class LostStoreTests : IDisposable
{
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData(null, "missing or empty")]
    [InlineData("", "missing or empty")]
    [InlineData("This text replaced the database.", "not a database")]
    public async Task A_lost_or_damaged_store_blocks_changes_and_names_the_cause(string? content, string cause)
    {
        _rig.Kernel.Dispose();
        var file = Path.Combine(_rig.Folder, "safety.db");
        File.Delete(file);
        if (content is not null)
        {
            await File.WriteAllTextAsync(file, content, Rig.Cancellation);
        }

        _rig.Reopen();
        _rig.Reopen();

        var outcome = await _rig.Invoke("start_vm", """{"guest":101}""", Rig.Otto);
        Assert.IsType<ToolOutcome.Refused>(outcome);
        Assert.Contains(cause, outcome.Verdict.Why, StringComparison.Ordinal);
        Assert.Empty(_rig.Cluster.Effects);
        var error = Assert.Throws<StoreUnavailableException>(() => _rig.Kernel.Audit.Verify(Rig.Cancellation));
        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_first_start_that_was_killed_before_it_created_the_tables_resumes()
    {
        _rig.Kernel.Dispose();
        File.Delete(Path.Combine(_rig.Folder, "safety.key"));
        File.WriteAllBytes(Path.Combine(_rig.Folder, "safety.db"), []);

        _rig.Reopen();

        Assert.Null(_rig.Kernel.Audit.Trouble);
        Assert.False(_rig.Kernel.KillSwitch.State.Active);
    }
}
