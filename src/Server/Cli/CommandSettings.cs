using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Server.Cli;

/// <summary>Loads the server's settings for commands that do not start the server.</summary>
internal static class CommandSettings
{
    public static IConfiguration Load(ParsedArguments args) => HostingSetup.CreateBuilder(args.Settings).Configuration;

    public static DataFolder GetDataFolder(IConfiguration configuration) =>
        configuration["Data:Folder"] is ""
            ? throw new ConfigurationException("Data:Folder is empty. Name a folder, or remove the setting.")
            : new DataFolder(configuration["Data:Folder"] ?? "data");

    /// <exception cref="UnauthorizedAccessException">This user may not enter the folder, so its files would seem to be missing.</exception>
    public static DataFolder GetAccessibleDataFolder(IConfiguration configuration)
    {
        var data = GetDataFolder(configuration);
        return PathAccess.IsDenied(data.File(AppDb.Name))
            ? throw new UnauthorizedAccessException($"Access to the data folder {data.Path} is denied.")
            : data;
    }

    public static SecretProtector GetSecretProtector(IConfiguration configuration)
    {
        _ = GetDataFolder(configuration);
        return SecretsSetup.CreateProtector(configuration);
    }

    /// <summary>Returns the database schemas of this release.</summary>
    public static IReadOnlyList<Schema> GetSchemas() =>
        [
            .. AppDbMigrator.Versions,
            EventSchema.Schema,
            HistoryStore.Schema,
            // The safety kernel runs its own migrations, so only the number of versions matters here.
            new Schema("safety", [.. Enumerable.Repeat("", SafetyKernel.StoreVersion)]),
        ];
}
