using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Platform.Persistence;

/// <summary>An entity that belongs to a user account.</summary>
public interface IUserOwned
{
    string UserName { get; }
}

/// <summary>
/// A table whose rows are deleted with their account, so that a later account with the same name does not inherit them.
/// </summary>
public interface IPersonalTable
{
    void DeleteRows(AppDbContext context, string userName);
}

internal sealed class PersonalTable<TEntity> : IPersonalTable
    where TEntity : class, IUserOwned
{
    public void DeleteRows(AppDbContext context, string userName) =>
        context.Set<TEntity>().Where(row => row.UserName == userName).ExecuteDelete();
}
