using System.Data.Common;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Platform.Core;

/// <summary>
/// Gives commands access to <c>jarvis.db</c> without a server. Never migrates the file: only the server does, after a
/// backup.
/// </summary>
internal static class OfflineAppDb
{
    /// <summary>Reads the data in the current format. An earlier format is migrated in a copy in memory.</summary>
    /// <param name="folder">The data folder.</param>
    /// <param name="read">The read.</param>
    /// <param name="protector">Without it, the secrets that the migration moves into the database count as lost.</param>
    /// <exception cref="DbException">The file cannot be read.</exception>
    public static T Read<T>(DataFolder folder, Func<SqliteConnection, T> read, SecretProtector? protector = null) =>
        DatabaseInspector.Read(folder.File(AppDb.Name), connection =>
        {
            if (!HasEarlierFormat(connection))
            {
                return read(connection);
            }

            using var copy = new SqliteConnection("Data Source=:memory:");
            copy.Open();
            connection.BackupDatabase(copy);
            AppDbMigrator.Migrate(copy, AppDbMigrator.Migrations, TimeProvider.System, CreateConversion(protector));
            return read(copy);
        });

    /// <summary>Runs a write in a transaction. The file can have an earlier format; see <see cref="NeedsMigration"/>.</summary>
    /// <exception cref="DbException">The file cannot be written.</exception>
    public static T Write<T>(DataFolder folder, Func<SqliteConnection, T> write)
    {
        using var connection = new SqliteFile(folder.File(AppDb.Name), TimeProvider.System).OpenWriter();
        return connection.RunInTransaction(write);
    }

    /// <summary>Whether the file is missing or has an earlier format.</summary>
    /// <exception cref="DbException">The file cannot be read.</exception>
    /// <exception cref="SchemaTooNewException">A newer release has migrated the database.</exception>
    public static bool NeedsMigration(DataFolder folder) =>
        !File.Exists(folder.File(AppDb.Name)) || DatabaseInspector.Read(folder.File(AppDb.Name), HasPendingMigrations);

    // Encrypting without a key would create one, and a read must not change the folder.
    private static SecretConversion? CreateConversion(SecretProtector? protector) =>
        protector is not null && protector.FindKeyringProblem() is null && protector.LoadKeyring() is not null
            ? new(protector, NullLogger<SecretConversion>.Instance)
            : null;

    private static bool HasPendingMigrations(SqliteConnection connection) =>
        AppDbMigrator.GetPending(connection, AppDbMigrator.Migrations).Count > 0;

    private static bool HasEarlierFormat(SqliteConnection connection)
    {
        try
        {
            return HasPendingMigrations(connection);
        }
        catch (SchemaTooNewException)
        {
            return false;
        }
    }
}
