using System.IO.Compression;
using System.Security.Cryptography;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>A small data folder as a release without encryption left it.</summary>
internal sealed class SecretRig : IDisposable
{
    public SecretRig()
    {
        Host = new(Root.File("data"));
        Host.Start(count: 2);
        foreach (var (name, secret) in Secrets)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Data.File(name))!);
            File.WriteAllText(Data.File(name), secret);
        }
    }

    public static IReadOnlyDictionary<string, string> Secrets { get; } =
        new Dictionary<string, string>
        {
            ["clusters/lab.token"] = "root@pam!lab=throwaway-token",
            ["models/Local.key"] = "throwaway-model-key",
            ["signing.key"] = "throwaway-signing-key-0123456789",
        };

    public TestFolder Root { get; } = new();

    public StorageHost Host { get; }

    public DataFolder Data => Host.Folder;

    public Dictionary<string, string?> Settings { get; } = [];

    /// <summary>The log output of every migration so far.</summary>
    public LogLines Log { get; } = new();

    public string[] UpgradeArchives =>
        Directory.Exists(Root.File("backups")) ? Directory.GetFiles(Root.File("backups")) : [];

    public void Dispose()
    {
        Log.Dispose();
        Root.Dispose();
    }

    public string CreateKeyFile(string name)
    {
        File.WriteAllText(Root.File(name), Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)) + "\n");
        return Root.File(name);
    }

    /// <summary>Returns the protector of a newly started process.</summary>
    public SecretProtector CreateProtector() => SecretsSetup.CreateProtector(CreateConfiguration());

    /// <summary>Runs the migration of a start. Returns false if it was killed after that many writes.</summary>
    public async Task<bool> MigrateAsync(int killAfter = int.MaxValue)
    {
        using var logging = LoggerFactory.Create(b => b.SetMinimumLevel(LogLevel.Trace).AddProvider(Log));
        var backup = new UpgradeBackup(
            Data,
            [new SchemaTarget("jarvis.db", "jarvis", Host.Version)],
            Options.Create(Host.Settings),
            Host.Time,
            logging.CreateLogger<UpgradeBackup>()
        );
        var writes = 0;
        var log = logging.CreateLogger<SecretMigration>();
        var migration = new SecretMigration(
            CreateProtector(),
            SecretsSetup.GetConfiguredFiles(CreateConfiguration()),
            backup,
            log
        )
        {
            AfterWrite = () =>
            {
                if (++writes == killAfter)
                {
                    throw new OperationCanceledException();
                }
            },
        };
        try
        {
            await migration.RunAsync(TestContext.Current.CancellationToken);
            return true;
        }
        catch (OperationCanceledException) when (writes == killAfter)
        {
            return false;
        }
    }

    public Task<CliRun> RunAsync(params string[] args) =>
        CliRun.ExecuteAsync([.. args, "--data", Data.Path, .. Settings.Select(s => $"--{s.Key}={s.Value}")]);

    /// <summary>The content of every file except the databases and lock files.</summary>
    public Dictionary<string, string> Describe() =>
        TestFolder
            .Read(Data.Path)
            .Where(file => !Path.GetFileName(file.File).Contains(".db", StringComparison.Ordinal))
            .Where(file => !DataFolder.IsLockFile(Path.GetFileName(file.File)))
            .ToDictionary(file => file.File, file => Convert.ToHexString(file.Bytes));

    public static void AssertReadable(SecretProtector protector) =>
        Assert.All(Secrets, s => Assert.Equal(s.Value, protector.ReadText(Path.Combine(protector.Folder, s.Key))));

    public static void AssertNoPlainText(string folder) =>
        Assert.All(TestFolder.Read(folder), file => Assert.False(ContainsSecret(file.Bytes), file.File));

    /// <summary>Searches the bytes, and their decompressed content if they are in gzip format.</summary>
    public static bool ContainsSecret(byte[] bytes)
    {
        if (bytes.AsSpan().IndexOf("throwaway-"u8) >= 0)
        {
            return true;
        }

        if (bytes is not [0x1f, 0x8b, ..])
        {
            return false;
        }

        using var source = new MemoryStream(bytes);
        using var gzip = new GZipStream(source, CompressionMode.Decompress);
        using var content = new MemoryStream();
        gzip.CopyTo(content);
        return ContainsSecret(content.ToArray());
    }

    public IConfiguration CreateConfiguration() =>
        new ConfigurationBuilder().AddInMemoryCollection([new("Data:Folder", Data.Path), .. Settings]).Build();
}
