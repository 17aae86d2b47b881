using System.Diagnostics.CodeAnalysis;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Platform.Core;

internal static class AccountDataSetup
{
    /// <summary>Registers a table whose rows are deleted together with the account that owns them.</summary>
    /// <param name="services">The services.</param>
    /// <param name="deleteSql">A constant statement with the parameter <c>@userName</c>.</param>
    public static IServiceCollection AddPersonalTable(
        this IServiceCollection services,
        [ConstantExpected] string deleteSql
    ) => services.AddSingleton<IAccountData>(new PersonalTable(deleteSql));

    /// <summary>Registers a singleton that deletes or disowns its own data when an account is deleted.</summary>
    public static IServiceCollection AddAccountData<TService>(this IServiceCollection services)
        where TService : class, IAccountData
    {
        services.TryAddSingleton<TService>();
        return services.AddSingleton<IAccountData>(provider => provider.GetRequiredService<TService>());
    }

    private sealed class PersonalTable(string deleteSql) : IAccountData
    {
        public void DeleteRows(SqliteConnection connection, string userName) =>
            connection.Execute(deleteSql, new { userName });
    }
}
