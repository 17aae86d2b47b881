using System.Diagnostics;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Platform.Events;

public sealed class EventLogFailureTests
{
    private static readonly TimeSpan WaitTimeout = TestTimeout.Hang;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_corrupt_file_makes_the_log_unavailable_until_it_is_deleted()
    {
        await using var fixture = EventLogFixture.CreateClosed();
        var file = Path.Combine(fixture.Folder, "events.db");
        await File.WriteAllTextAsync(file, new string('x', 9000), Cancellation);
        await fixture.ReopenAsync();

        await AssertUnavailableAsync(fixture);
        await Assert.ThrowsAsync<EventLogUnavailableException>(() =>
            fixture.Log.ReadAsync(new EventQuery(), Cancellation)
        );
        await Assert.ThrowsAsync<EventLogUnavailableException>(() => fixture.Log.VerifyAsync(Cancellation));
        Assert.Equal(new string('x', 9000), await File.ReadAllTextAsync(file, Cancellation));

        File.Delete(file);
        await WaitForRecoveryAsync(fixture);
        var recovered = (
            await fixture.Log.ReadAsync(new EventQuery { Type = "events.recovered" }, Cancellation)
        ).Items.Single();
        Assert.Contains("lost", recovered.Event.Summary, StringComparison.Ordinal);
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
    }

    [Fact]
    public async Task Readers_use_the_new_file_after_it_is_replaced()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(9);
        await fixture.Log.ReadAsync(new EventQuery(), Cancellation);
        await fixture.CloseAsync();
        foreach (var file in Directory.GetFiles(fixture.Folder, "events.db*"))
        {
            File.Delete(file);
        }

        await fixture.ReopenAsync();
        await fixture.AppendAsync(1);

        Assert.Equal([1L], (await fixture.Log.ReadAsync(new EventQuery(), Cancellation)).Items.Select(row => row.Id));
    }

    [Fact]
    public async Task A_folder_that_cannot_be_created_makes_the_log_unavailable()
    {
        await using var fixture = EventLogFixture.CreateClosed();
        var file = Path.Combine(fixture.Folder, "taken");
        await File.WriteAllTextAsync(file, "", Cancellation);
        await fixture.ReopenAsync(folder: Path.Combine(file, "data"));
        await AssertUnavailableAsync(fixture);
    }

    [Fact]
    public async Task A_file_from_a_newer_release_is_not_modified()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(1);
        await fixture.CloseAsync();
        fixture.ExecuteScalar("UPDATE schema_versions SET version = 99");

        await fixture.ReopenAsync();

        await AssertUnavailableAsync(fixture);
        Assert.Contains("99", fixture.Log.Health.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_key_makes_the_log_unavailable_and_is_not_modified()
    {
        await using var fixture = EventLogFixture.CreateClosed();
        await File.WriteAllTextAsync(Path.Combine(fixture.Folder, "events.key"), "short", Cancellation);
        await fixture.ReopenAsync();
        await AssertUnavailableAsync(fixture);
        Assert.Equal("short", await File.ReadAllTextAsync(Path.Combine(fixture.Folder, "events.key"), Cancellation));
    }

    [Fact]
    public async Task A_read_only_file_system_makes_the_log_unavailable_until_it_can_be_written()
    {
        await using var fixture = EventLogFixture.CreateClosed();
        using var mount = TmpfsMount.Tmpfs(fixture.Folder, "8m");
        await fixture.ReopenAsync();
        await fixture.AppendAsync(5);
        await fixture.CloseAsync();
        mount.Remount("ro");
        await fixture.ReopenAsync();

        await AssertUnavailableAsync(fixture);

        mount.Remount("rw");
        await WaitForRecoveryAsync(fixture);
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
        await fixture.CloseAsync();
    }

    [Fact]
    public async Task A_disk_that_fills_up_does_not_kill_the_writer_and_nothing_acknowledged_is_lost()
    {
        await using var fixture = EventLogFixture.CreateClosed();
        using var mount = TmpfsMount.Tmpfs(fixture.Folder, "16m");
        var ballast = Path.Combine(fixture.Folder, "ballast");
        await File.WriteAllBytesAsync(ballast, new byte[4 << 20], Cancellation);
        await fixture.ReopenAsync();
        var acknowledged = new List<long>();
        var full = await Assert
            .ThrowsAsync<EventLogUnavailableException>(async () =>
            {
                for (var i = 0; i < 100_000; i++)
                {
                    acknowledged.Add(
                        await fixture.Log.AppendAsync(EventLogFixture.CreateEvent(new string('x', 400)), Cancellation)
                    );
                }
            })
            .WaitAsync(WaitTimeout, Cancellation);
        Assert.Contains("full", full.Message, StringComparison.Ordinal);
        await AssertUnavailableAsync(fixture);

        File.Delete(ballast);
        await WaitForRecoveryAsync(fixture);

        Assert.True(acknowledged.Count > 100);
        Assert.Equal(
            acknowledged[^1] + 1,
            (await fixture.Log.ReadAsync(new EventQuery { Type = "events.recovered" }, Cancellation)).Items[^1].Id
        );
        var result = await fixture.Log.VerifyAsync(Cancellation);
        Assert.True(result.Ok && result.Rows > acknowledged.Count);
        await fixture.CloseAsync();
    }

    [Fact]
    public async Task A_file_that_opens_but_rejects_events_recovers_once_and_reports_every_lost_event()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(1);

        for (var retry = 1; retry <= 3; retry++)
        {
            var error = $"write error {retry}";
            fixture.ExecuteScalar(
                $"""
                BEGIN IMMEDIATE;
                DROP TRIGGER IF EXISTS reject;
                CREATE TRIGGER reject BEFORE INSERT ON events BEGIN SELECT RAISE(ABORT, '{error}'); END;
                COMMIT
                """
            );
            await AssertUnavailableAsync(fixture);
            await AdvanceUntilAsync(fixture, health => health.Error!.Contains(error, StringComparison.Ordinal));
        }

        fixture.ExecuteScalar("DROP TRIGGER reject");
        await WaitForRecoveryAsync(fixture);

        var recovered = await fixture.Log.ReadAsync(new EventQuery { Type = "events.recovered" }, Cancellation);
        Assert.Equal(
            "The event log has recovered. Events lost while it was unavailable: 6.",
            Assert.Single(recovered.Items).Event.Summary
        );
        Assert.True((await fixture.Log.VerifyAsync(Cancellation)).Ok);
    }

    [Fact]
    public async Task After_stopping_appends_are_rejected()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(1);
        var log = fixture.Log;
        await log.StopAsync(Cancellation);
        await Assert.ThrowsAsync<EventLogUnavailableException>(async () =>
            await log.AppendAsync(EventLogFixture.CreateEvent(), Cancellation)
        );
        Assert.False(log.TryPost(EventLogFixture.CreateEvent()));
    }

    [Fact]
    public async Task After_stopping_nothing_touches_the_folder()
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        await fixture.AppendAsync(1);
        var log = fixture.Log;
        await log.StopAsync(Cancellation);
        var files = Directory.GetFiles(fixture.Folder).Order();
        await Assert.ThrowsAsync<EventLogUnavailableException>(() => log.ReadAsync(new EventQuery(), Cancellation));
        await Assert.ThrowsAsync<EventLogUnavailableException>(() => log.VerifyAsync(Cancellation));
        Assert.Equal(files, Directory.GetFiles(fixture.Folder).Order());
    }

    private static async Task AssertUnavailableAsync(EventLogFixture fixture)
    {
        await Assert.ThrowsAsync<EventLogUnavailableException>(() =>
            fixture
                .Log.AppendAsync(EventLogFixture.CreateEvent(), Cancellation)
                .AsTask()
                .WaitAsync(WaitTimeout, Cancellation)
        );
        var lost = fixture.Log.Health.Lost;
        Assert.False(fixture.Log.TryPost(EventLogFixture.CreateEvent()));
        Assert.Equal((false, lost + 1), (fixture.Log.Health.Available, fixture.Log.Health.Lost));
        Assert.False(string.IsNullOrEmpty(fixture.Log.Health.Error));
    }

    private static async Task WaitForRecoveryAsync(EventLogFixture fixture)
    {
        await AdvanceUntilAsync(fixture, health => health.Available);
        await fixture.AppendAsync(1);
        Assert.Null(fixture.Log.Health.Error);
    }

    private static async Task AdvanceUntilAsync(EventLogFixture fixture, Func<EventLogHealth, bool> condition)
    {
        var start = Stopwatch.GetTimestamp();
        while (!condition(fixture.Log.Health))
        {
            Assert.True(Stopwatch.GetElapsedTime(start) < WaitTimeout, $"Unexpected state: {fixture.Log.Health}");
            fixture.Time.Advance(TimeSpan.FromSeconds(5));
            await Task.Yield();
        }
    }
}

/// <summary>A small file system in memory; the test is skipped where mounting is not allowed.</summary>
internal sealed class TmpfsMount : IDisposable
{
    private readonly string _folder;

    private TmpfsMount(string folder) => _folder = folder;

    public static TmpfsMount Tmpfs(string folder, string size)
    {
        Assert.SkipUnless(
            OperatingSystem.IsLinux()
                && Environment.IsPrivilegedProcess
                && Run("mount", "-t", "tmpfs", "-o", $"size={size}", "none", folder),
            "Mounting a small file system needs root on Linux."
        );
        return new TmpfsMount(folder);
    }

    public void Remount(string mode) => Assert.True(Run("mount", "-o", $"remount,{mode}", _folder));

    public void Dispose() => Run("umount", "-l", _folder);

    private static bool Run(string program, params string[] args)
    {
        using var process = Process.Start(new ProcessStartInfo(program, args) { RedirectStandardError = true })!;
        return process.WaitForExit(TestTimeout.Hang) && process.ExitCode == 0;
    }
}
