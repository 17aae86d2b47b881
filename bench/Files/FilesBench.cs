using System.Diagnostics;
using System.Globalization;
using Jarvis.Bench.Ssh;
using Jarvis.Server;
using Jarvis.Server.Ssh;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Bench.Files;

/// <summary>How fast files come and go by SFTP, beside OpenSSH's own client in the same run, all with one SSH server on the loopback.</summary>
internal static class FilesBench
{
    private const string Cluster = "bench";
    private const int Mega = 1 << 20;

    public static IEnumerable<Scenario> Scenarios =>
        [new("files", ["files-get", "files-put", "files-copy", "files-memory"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var sshd = await Sshd.StartAsync(cancellationToken);
        string[] settings =
        [
            "--Server:Port=0",
            $"--Data:Folder={sshd.At("data")}",
            "--Logging:LogLevel:Default=Warning",
            .. sshd.Settings.Select(s => $"--{s.Key}={s.Value}"),
        ];
        using var said = new StringWriter();
        await using var app = await Product.BuildAsync(settings, said, builder =>
            builder.Services.Replace(
                ServiceDescriptor.Singleton(new SshNodes(() => [(Cluster, "one"), (Cluster, "two")]))
            )
        ) ?? throw new InvalidOperationException(said.ToString());
        await app.StartAsync(cancellationToken);
        var (contacts, hosts, files, transfers) = (
            app.Services.GetRequiredService<SshContacts>(),
            app.Services.GetRequiredService<SshHosts>(),
            app.Services.GetRequiredService<RemoteFiles>(),
            app.Services.GetRequiredService<FileTransfers>()
        );
        var fingerprint = await sshd.FingerprintAsync(cancellationToken);
        foreach (var node in new[] { "one", "two" })
        {
            if (!await contacts.AcceptAsync(Cluster, node, fingerprint, "bench", cancellationToken))
            {
                throw new InvalidOperationException($"{node} was not accepted.");
            }
        }

        var (one, two) = (hosts.Get(Cluster, "one"), hosts.Get(Cluster, "two"));

        var size = (rig.Quick ? 200 : 1_000) * Mega;
        using (var made = File.Create(sshd.At("file")))
        {
            var piece = new byte[Mega];
            for (var i = 0; i < size / Mega; i++)
            {
                Random.Shared.NextBytes(piece);
                await made.WriteAsync(piece, cancellationToken);
            }
        }

        async Task<double> OwnAsync(string batch)
        {
            await File.WriteAllTextAsync(sshd.At("batch"), batch + "\n", cancellationToken);
            return await SpeedAsync(size, () =>
                Sshd.RunAsync("sftp", [.. sshd.Options, "-b", sshd.At("batch"), Sshd.Target], cancellationToken)
            );
        }

        List<double> get = [],
            put = [],
            copy = [],
            own = [];
        var before = Environment.WorkingSet;
        long most = 0;
        for (var i = 0; i < rig.Repetitions; i++)
        {
            var theirs = await OwnAsync($"get {sshd.At("file")} {sshd.At("got")}");
            get.Add(
                await SpeedAsync(size, () =>
                    files.SendAsync(one, sshd.At("file"), _ => File.Create(sshd.At("got")), _ => { }, cancellationToken)
                ) / theirs
            );
            own.Add(theirs);
            theirs = await OwnAsync($"put {sshd.At("file")} {sshd.At("put")}");
            put.Add(await SpeedAsync(size, async () =>
                {
                    await using var content = File.OpenRead(sshd.At("file"));
                    await transfers.ReceiveAsync(
                        one,
                        sshd.At("arrived"),
                        new(content, size, size, null),
                        _ => { },
                        cancellationToken
                    );
                }) / theirs);
            copy.Add(
                await SpeedAsync(size, () =>
                    transfers.CopyAsync(one, sshd.At("file"), two, sshd.At("copied"), _ => { }, cancellationToken)
                )
            );
            most = Math.Max(most, Environment.WorkingSet - before);
            foreach (var name in new[] { "got", "put", "arrived", "copied" })
            {
                File.Delete(sshd.At(name));
            }
        }

        await app.StopAsync(cancellationToken);
        var note = string.Create(CultureInfo.InvariantCulture, $"{size / Mega} MiB");
        return
        [
            new(
                "files-get",
                100 * get.Median(),
                string.Create(CultureInfo.InvariantCulture, $"{note}; sftp itself has {own.Median():0} MiB/s")
            ),
            new("files-put", 100 * put.Median(), $"{note}, with the hash that the host makes of it"),
            new("files-copy", copy.Median(), $"{note}, both ends and the client on this machine"),
            new("files-memory", most / 1e6),
        ];
    }

    private static async Task<double> SpeedAsync(long size, Func<Task> work)
    {
        var began = Stopwatch.GetTimestamp();
        await work();
        return size / (double)Mega / Stopwatch.GetElapsedTime(began).TotalSeconds;
    }
}
