using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Platform.Core;

internal static class ClusterDataSetup
{
    /// <summary>Registers a table whose rows are deleted with their cluster.</summary>
    /// <param name="services">The services.</param>
    /// <param name="description">See <see cref="IClusterData.Description"/>.</param>
    public static IServiceCollection AddClusterTable<TEntity>(this IServiceCollection services, string? description)
        where TEntity : class, IClusterOwned =>
        services.AddSingleton<IClusterData>(new ClusterTable<TEntity>(description));

    /// <summary>Registers a singleton that deletes its own data when a cluster is removed.</summary>
    public static IServiceCollection AddClusterData<TService>(this IServiceCollection services)
        where TService : class, IClusterData
    {
        services.TryAddSingleton<TService>();
        return services.AddSingleton<IClusterData>(provider => provider.GetRequiredService<TService>());
    }

    private sealed class ClusterTable<TEntity>(string? description) : IClusterData
        where TEntity : class, IClusterOwned
    {
        public string? Description => description;

        public void DeleteRows(AppDbContext context, string key) =>
            context.Set<TEntity>().Where(row => row.Cluster == key).ExecuteDelete();
    }
}
