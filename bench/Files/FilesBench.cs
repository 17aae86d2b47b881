using System.Diagnostics;
using System.Globalization;
using Jarvis.Bench.Reporting;
using Jarvis.Bench.Ssh;
using Jarvis.Server;
using Jarvis.Server.Hosts.Files;
using Jarvis.Server.Hosts.Ssh;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Bench.Files;

/// <summary>Measures SFTP transfer speed relative to OpenSSH's client, using one SSH server on loopback.</summary>
internal static class FilesBench
{
    private const string Cluster = "bench";
    private const int Mebibyte = 1 << 20;

    public static IEnumerable<Scenario> Scenarios =>
        [new("files", ["files-get", "files-put", "files-copy", "files-memory"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var sshd = await Sshd.StartAsync(cancellationToken);
        string[] settings =
        [
            "--Server:Port=0",
            $"--Data:Folder={sshd.GetPath("data")}",
            "--Logging:LogLevel:Default=Warning",
            .. sshd.Settings.Select(s => $"--{s.Key}={s.Value}"),
        ];
        using var output = new StringWriter();
        await using var app = await Product.BuildAsync(settings, output, builder =>
            builder.Services.Replace(ServiceDescriptor.Singleton<INodeDirectory, FixedNodeDirectory>())
        ) ?? throw new InvalidOperationException(output.ToString());
        await app.StartAsync(cancellationToken);
        var (hostService, hosts, files, transfers) = (
            app.Services.GetRequiredService<SshHostService>(),
            app.Services.GetRequiredService<SshHostResolver>(),
            app.Services.GetRequiredService<RemoteFileReader>(),
            app.Services.GetRequiredService<FileTransferService>()
        );
        var fingerprint = await sshd.FingerprintAsync(cancellationToken);
        foreach (var node in new[] { "one", "two" })
        {
            if (!await hostService.AcceptAsync(Cluster, node, fingerprint, "bench", cancellationToken))
            {
                throw new InvalidOperationException($"The host key of {node} was not accepted.");
            }
        }

        var (source, destination) = (hosts.Get(Cluster, "one"), hosts.Get(Cluster, "two"));

        var size = (rig.Quick ? 200 : 1_000) * Mebibyte;
        using (var file = File.Create(sshd.GetPath("file")))
        {
            var block = new byte[Mebibyte];
            for (var i = 0; i < size / Mebibyte; i++)
            {
                Random.Shared.NextBytes(block);
                await file.WriteAsync(block, cancellationToken);
            }
        }

        async Task<double> MeasureOpenSshAsync(string batch)
        {
            await File.WriteAllTextAsync(sshd.GetPath("batch"), batch + "\n", cancellationToken);
            return await MeasureSpeedAsync(size, () =>
                Sshd.RunAsync("sftp", [.. sshd.Options, "-b", sshd.GetPath("batch"), Sshd.Target], cancellationToken)
            );
        }

        List<double> get = [],
            put = [],
            copy = [],
            baselines = [];
        var before = Environment.WorkingSet;
        long peakGrowth = 0;
        for (var i = 0; i < rig.Repetitions; i++)
        {
            var baseline = await MeasureOpenSshAsync($"get {sshd.GetPath("file")} {sshd.GetPath("got")}");
            get.Add(
                await MeasureSpeedAsync(size, () =>
                    files.DownloadAsync(
                        source,
                        sshd.GetPath("file"),
                        _ => File.Create(sshd.GetPath("got")),
                        _ => { },
                        cancellationToken
                    )
                ) / baseline
            );
            baselines.Add(baseline);
            baseline = await MeasureOpenSshAsync($"put {sshd.GetPath("file")} {sshd.GetPath("put")}");
            put.Add(await MeasureSpeedAsync(size, async () =>
                {
                    await using var content = File.OpenRead(sshd.GetPath("file"));
                    await transfers.ReceiveAsync(
                        source,
                        sshd.GetPath("arrived"),
                        new(content, size, size, null),
                        _ => { },
                        cancellationToken
                    );
                }) / baseline);
            copy.Add(
                await MeasureSpeedAsync(size, () =>
                    transfers.CopyAsync(
                        source,
                        sshd.GetPath("file"),
                        destination,
                        sshd.GetPath("copied"),
                        _ => { },
                        cancellationToken
                    )
                )
            );
            peakGrowth = Math.Max(peakGrowth, Environment.WorkingSet - before);
            foreach (var name in new[] { "got", "put", "arrived", "copied" })
            {
                File.Delete(sshd.GetPath(name));
            }
        }

        await app.StopAsync(cancellationToken);
        var note = string.Create(CultureInfo.InvariantCulture, $"{size / Mebibyte} MiB");
        return
        [
            new(
                "files-get",
                100 * get.Median(),
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{note}; OpenSSH's sftp reaches {baselines.Median():0} MiB/s"
                )
            ),
            new("files-put", 100 * put.Median(), $"{note}, including the checksum on the host"),
            new("files-copy", copy.Median(), $"{note}, both ends and the client on this machine"),
            new("files-memory", peakGrowth / 1e6),
        ];
    }

    private static async Task<double> MeasureSpeedAsync(long size, Func<Task> work)
    {
        var started = Stopwatch.GetTimestamp();
        await work();
        return size / (double)Mebibyte / Stopwatch.GetElapsedTime(started).TotalSeconds;
    }

    private sealed class FixedNodeDirectory : INodeDirectory
    {
        public IReadOnlyList<(string Key, string Name)> GetClusters() => [];

        public string? FindAddress(string cluster, string node) => null;

        public IReadOnlyList<(string Cluster, string Node)> GetAll() => [(Cluster, "one"), (Cluster, "two")];
    }
}
