using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Platform.Core;

internal static class AccountDataSetup
{
    /// <summary>Registers a table whose rows are deleted together with the account that owns them.</summary>
    public static IHostApplicationBuilder AddPersonalTable<TEntity>(this IHostApplicationBuilder builder)
        where TEntity : class, IUserOwned
    {
        builder.Services.AddSingleton<IAccountData>(new PersonalTable<TEntity>());
        return builder;
    }

    /// <summary>Registers a singleton that deletes or disowns its own data when an account is deleted.</summary>
    public static IServiceCollection AddAccountData<TService>(this IServiceCollection services)
        where TService : class, IAccountData
    {
        services.TryAddSingleton<TService>();
        return services.AddSingleton<IAccountData>(provider => provider.GetRequiredService<TService>());
    }

    private sealed class PersonalTable<TEntity> : IAccountData
        where TEntity : class, IUserOwned
    {
        public void DeleteRows(AppDbContext context, string userName) =>
            context.Set<TEntity>().Where(row => row.UserName == userName).ExecuteDelete();
    }
}
