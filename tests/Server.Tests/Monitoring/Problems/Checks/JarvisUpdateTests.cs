using Jarvis.Maintenance.Updates;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Packaging;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Reads the lists that the real apt has fetched from a signed repository.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class JarvisUpdateTests : IDisposable
{
    private readonly DummyRelease _release = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _release.Dispose();

    [Fact]
    public async Task Only_a_version_that_apt_would_upgrade_to_is_an_update()
    {
        using var machine = await CreateMachineAsync();
        await machine.UpdateAsync();

        Assert.Equal("1.10.0", await ReadUpdateAsync("1.9.0"));
        Assert.Equal("1.10.0", await ReadUpdateAsync("1.10.0~rc1"));
        Assert.Null(await ReadUpdateAsync("1.10.0"));
        Assert.Null(await ReadUpdateAsync("1.10.0+1"));
        Assert.Null(await ReadUpdateAsync("1:0.1"));

        machine.Write("etc/apt/preferences", "Package: jarvis\nPin: version 1.10.0\nPin-Priority: 1001\n");
        Assert.Null(await ReadUpdateAsync("2.0.0"));
        machine.Write("etc/apt/preferences", "Package: jarvis\nPin: version 1.9.0\nPin-Priority: 1001\n");
        Assert.Null(await ReadUpdateAsync("1.9.0"));

        async Task<string?> ReadUpdateAsync(string installed)
        {
            machine.SetInstalledVersion(installed);
            var package = await machine.CreateReader().ReadAsync(Cancellation);
            Assert.Equal(installed, package?.Installed);
            return package?.Update;
        }
    }

    [Fact]
    public async Task Nothing_is_read_for_another_program_or_a_disabled_or_missing_source()
    {
        using var machine = await CreateMachineAsync();
        Assert.Null(await machine.CreateReader("opt/jarvis/").ReadAsync(Cancellation));

        await File.AppendAllTextAsync(machine.GetPath(AptMachine.Source), "Enabled: no\n", Cancellation);
        Assert.Null(await machine.CreateReader().ReadAsync(Cancellation));

        File.Delete(machine.GetPath(AptMachine.Source));
        Assert.False(machine.CreateReader().HasRepository);
    }

    [Fact]
    public async Task One_cluster_recommends_the_update_until_it_is_installed_and_unknown_is_reported()
    {
        const string Unknown = "Jarvis cannot check for its own updates: ";
        using var machine = await CreateMachineAsync();
        var reader = machine.CreateReader();
        await using var rig = await ClusterRig.StartAsync([1, 2], [], builder => builder.Services.AddSingleton(reader));
        var services = rig.Server.Services;
        var scans = services.GetRequiredService<HealthScanWorker>();
        var start = DateTimeOffset.UnixEpoch;
        Assert.Equal([$"{Unknown}apt has never reached its repository."], await ScanAsync(start));

        await machine.UpdateAsync();
        await rig.Server.Time.RunUntilAsync(scans.ScanAsync(requested: true, Cancellation), TimeSpan.FromSeconds(1));
        await services.GetRequiredService<InstalledUpdateWorker>().CheckAsync(Cancellation);
        var recommendation = Assert.Single(scans.Recommendations.Open, IsAboutJarvis);
        Assert.Equal("Jarvis 1.10.0 is available.", recommendation.Summary);
        Assert.Equal("apt update && apt install jarvis", Assert.Single(recommendation.Commands).Command);

        machine.SetInstalledVersion("1.10.0");
        await services.GetRequiredService<InstalledUpdateWorker>().CheckAsync(Cancellation);
        Assert.DoesNotContain(scans.Recommendations.Open, IsAboutJarvis);

        var refreshedAt = (await reader.ReadAsync(Cancellation))!.RefreshedAt!.Value;
        Assert.Empty(await ScanAsync(refreshedAt.AddDays(7)));
        Assert.Equal(
            [$"{Unknown}apt has not reached its repository for over 7 days."],
            await ScanAsync(refreshedAt.AddDays(7.1))
        );

        machine.Write(AptMachine.Source, "Types: unknown\n");
        Assert.Equal([$"{Unknown}apt-get failed with exit code 100."], await ScanAsync(start));

        async Task<List<string>> ScanAsync(DateTimeOffset now)
        {
            var scan = ActivatorUtilities.CreateInstance<HealthScan>(
                services,
                rig.Clusters.All[0],
                new FakeTimeProvider(now)
            );
            await new JarvisUpdateScan(reader, rig.Clusters).RunAsync(scan, Cancellation);
            return [.. scan.Recommendations.Select(found => found.Summary)];
        }
    }

    [Fact]
    [CoversTools("get_jarvis_update")]
    public async Task The_chat_tells_an_update_from_the_newest_version_and_from_unknown()
    {
        using var machine = await CreateMachineAsync();
        var reader = machine.CreateReader();
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync([1], [], builder => builder.Services.AddSingleton(reader)),
        };
        await ExpectAsync("It is unknown whether there is a newer one: apt has never reached its repository.");

        await machine.UpdateAsync();
        Assert.Equal("1.10.0", (await rig.ReadAsync("get_jarvis_update")).GetProperty("update").GetString());
        await ExpectAsync("This is Jarvis 1.9.0, and 1.10.0 is available.");

        machine.SetInstalledVersion("1.10.0");
        await ExpectAsync("This is Jarvis 1.10.0, the newest version in apt's lists.");

        File.Delete(machine.GetPath(AptMachine.Source));
        await ExpectAsync("this installation does not use Jarvis's apt repository.");

        async Task ExpectAsync(string text) =>
            Assert.Contains(
                text,
                (await ChatTests.AskAsync(rig, "is Jarvis up to date?")).GetProperty("text").GetString(),
                StringComparison.Ordinal
            );
    }

    private static bool IsAboutJarvis(Recommendation recommendation) =>
        recommendation.Kind is JarvisUpdateScan.UpdateKind or JarvisUpdateScan.UnknownKind;

    private async Task<AptMachine> CreateMachineAsync()
    {
        await _release.AddPackageAsync("1.10.0", "all");
        await _release.SignAsync();
        return new(_release, "1.9.0");
    }
}
