using System.Diagnostics.CodeAnalysis;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Platform.Core;

internal static class ClusterDataSetup
{
    /// <summary>Registers a table whose rows are deleted with their cluster.</summary>
    /// <param name="services">The services.</param>
    /// <param name="deleteSql">A constant statement with the parameter <c>@cluster</c>.</param>
    /// <param name="description">See <see cref="IClusterData.Description"/>.</param>
    public static IServiceCollection AddClusterTable(
        this IServiceCollection services,
        [ConstantExpected] string deleteSql,
        string? description
    ) => services.AddSingleton<IClusterData>(new ClusterTable(deleteSql, description));

    /// <summary>Registers a singleton that deletes its own data when a cluster is removed.</summary>
    public static IServiceCollection AddClusterData<TService>(this IServiceCollection services)
        where TService : class, IClusterData
    {
        services.TryAddSingleton<TService>();
        return services.AddSingleton<IClusterData>(provider => provider.GetRequiredService<TService>());
    }

    private sealed class ClusterTable(string deleteSql, string? description) : IClusterData
    {
        public string? Description => description;

        public void DeleteRows(SqliteConnection connection, string key) =>
            connection.Execute(deleteSql, new { cluster = key });
    }
}
