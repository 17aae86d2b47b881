using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[WithWorkers(WorkerGroups.All)]
public sealed class DailyBackupTests : IDisposable
{
    private const string Keep = "Data:KeepDailyBackups";
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_daily_backup_is_on_by_default() => Assert.Equal(14, new DataOptions().KeepDailyBackups);

    [Theory]
    [InlineData("data", "backups/daily")]
    [InlineData("volume", "volume/upgrade-backups/daily")]
    public async Task A_backup_is_created_once_a_day_and_the_oldest_is_deleted(string dataName, string dailyName)
    {
        var (data, daily) = (_folder.File(dataName), _folder.File(dailyName));
        var leftover = Directory.CreateDirectory($"{daily}/jarvis-20260101-000000.tar.gz.{Guid.Empty:N}.d");
        leftover.LastWriteTimeUtc = new(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        await using var server = await TestServer.StartAsync([(Keep, "2")], data);
        await server.SignInDirectlyAsync();

        await server.Time.StepAsync(TimeSpan.FromMinutes(10));
        await server.Time.StepAsync(TimeSpan.FromHours(12));
        Assert.Equal(["jarvis-20260601-121000.tar.gz"], ListNames(daily));

        await server.Time.StepAsync(TimeSpan.FromHours(12));
        await server.Time.StepAsync(TimeSpan.FromDays(1));
        Assert.Equal(["jarvis-20260602-121000.tar.gz", "jarvis-20260603-121000.tar.gz"], ListNames(daily));
        Assert.True(server.Services.GetRequiredService<RecoveryKeyService>().GetStatus().NeedsReminder);

        string[] restore = ["restore", $"{daily}/jarvis-20260603-121000.tar.gz", "--data", _folder.File("new")];
        Assert.Contains("needs the recovery key", (await CliRun.ExecuteAsync(restore)).Error, StringComparison.Ordinal);
        Assert.Equal(0, (await CliRun.ExecuteWithInputAsync(RecoveryKey.Find(new(data))!.Text, restore)).Code);
    }

    [Fact]
    public async Task A_failed_backup_is_a_problem_until_one_succeeds()
    {
        var daily = _folder.File("share");
        File.Create(daily).Dispose();
        await using var rig = await ClusterRig.StartAsync([1], [(Keep, "14"), ("Data:DailyBackupFolder", daily)]);
        var alerts = rig.Server.Services.GetRequiredService<AlertStore>();

        await rig.Server.Time.RunForAsync(TimeSpan.FromMinutes(20), TimeSpan.FromMinutes(5));
        var alert = Assert.Single(alerts.Active, alert => alert.Kind == DailyBackupMonitor.Kind);
        Assert.Contains(daily, alert.Summary, StringComparison.Ordinal);

        File.Delete(daily);
        await rig.Server.Time.RunForAsync(TimeSpan.FromMinutes(65), TimeSpan.FromMinutes(5));
        Assert.Single(ListNames(daily));
        Assert.DoesNotContain(alerts.Active, active => active.Kind == DailyBackupMonitor.Kind);
    }

    [Theory]
    [InlineData("three-nodes", TestServer.Password)]
    [InlineData("", null)]
    public async Task Neither_a_demo_nor_an_installation_without_accounts_is_backed_up(string demo, string? password)
    {
        await using var server = await TestServer.StartAsync(
            [(Keep, "14"), ("Data:DailyBackupFolder", _folder.Path), ("Demo:Scenario", demo)],
            password: password,
            sharesClockWithDemo: true
        );

        await server.Time.StepAsync(TimeSpan.FromMinutes(10));

        Assert.True(server.Services.GetRequiredService<DailyBackupWorker>().Status.IsChecked);
        Assert.Empty(ListNames(_folder.Path));
    }

    [Theory]
    [InlineData(300, 0)]
    [InlineData(299, 1)]
    [InlineData(100, 2)]
    [InlineData(99, null)]
    public void A_disk_that_is_short_of_space_loses_the_oldest_backups_only_if_that_helps(long freeBytes, int? deleted)
    {
        string[] names = [.. Enumerable.Range(1, 4).Select(day => $"jarvis-2026060{day}-120000.tar.gz"), "own.tar.gz"];
        Array.ForEach(names, name => File.WriteAllBytes(_folder.File(name), new byte[100]));
        var folder = new DailyBackupFolder(_folder.Path);

        var error = Record.Exception(() => folder.FreeUpSpace(dataBytes: 100, freeBytes, diskBytes: 1000));

        Assert.Equal(deleted is null, error is BackupException);
        Assert.Equal(names.Skip(deleted ?? 0), ListNames(_folder.Path));
    }

    private static List<string> ListNames(string folder) =>
        [.. new DirectoryInfo(folder).GetFileSystemInfos().Select(entry => entry.Name).Order(StringComparer.Ordinal)];
}
