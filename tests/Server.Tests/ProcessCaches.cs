using System.Collections.Concurrent;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Validation;

namespace Jarvis.Server.Tests;

/// <summary>
/// What a server computes from the program alone. The first test server computes it, and the others in the process
/// reuse it. Nothing here may depend on a setting or refer to a server.
/// </summary>
internal static class ProcessCaches
{
    private static readonly ConcurrentDictionary<string, CapabilityRanker> RankersByCatalog = [];
    private static readonly Lazy<SqliteConnection> MigratedDatabase = new(CreateMigratedDatabase);
    private static IOptions<JsonOptions>? _json;

    public static void AddTo(IServiceCollection services)
    {
        // The options hold the serializer's metadata for every request and response type.
        services.AddSingleton(provider =>
            _json ??= Options.Create(
                provider.GetRequiredService<IOptionsFactory<JsonOptions>>().Create(Options.DefaultName)
            )
        );
        services.PostConfigure<ValidationOptions>(CachedValidationResolver.AddTo);
        services.Replace(ServiceDescriptor.Singleton(CreateCapabilityIndex));
        services.Replace(
            ServiceDescriptor.Singleton(provider =>
                ActivatorUtilities.CreateInstance<AppDb>(provider, (Action<SqliteConnection>)CopyTablesIfEmpty)
            )
        );
    }

    private static CapabilityIndex CreateCapabilityIndex(IServiceProvider services) =>
        new(
            () => GetRanker(services.GetRequiredService<SafetyKernel>().Invoker.Catalogue),
            services.GetRequiredService<EmbeddingModel>(),
            services.GetRequiredService<EmbeddingCache>()
        );

    private static CapabilityRanker GetRanker(ToolCatalogue catalog) =>
        RankersByCatalog.GetOrAdd(catalog.Version, _ => new(CapabilitySource.Read(catalog, ManualReader.ReadAll())));

    /// <summary>A database that has tables, such as a fixture's, is migrated as in the product.</summary>
    public static void CopyTablesIfEmpty(SqliteConnection connection)
    {
        using var anyTable = connection.Command("SELECT 1 FROM sqlite_schema");
        if (anyTable.ExecuteScalar() is not null)
        {
            return;
        }

        lock (MigratedDatabase)
        {
            MigratedDatabase.Value.BackupDatabase(connection);
        }
    }

    private static SqliteConnection CreateMigratedDatabase()
    {
        var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        // A copy takes over this setting.
        connection.Run("PRAGMA auto_vacuum = INCREMENTAL");
        AppDbMigrator.Migrate(connection, AppDbMigrator.Migrations, TimeProvider.System);
        return connection;
    }
}
