using System.Data.Common;
using System.Reflection;
using System.Runtime.ExceptionServices;
using System.Text.Json;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Jarvis.Platform.Core;

/// <summary>
/// The EF Core context of <c>jarvis.db</c>. Stores get one from <see cref="AppDb"/>. A feature adds a table with an
/// <see cref="IEntityTypeConfiguration{TEntity}"/> and a migration.
/// </summary>
/// <remarks>
/// A context lives as long as its connection, so it tracks nothing: queries return detached entities, and
/// <see cref="Insert"/>, <see cref="Save"/> and <see cref="Upsert"/> write immediately. The options do not depend on
/// the host, so all contexts of a process share one model, one internal service provider and one query cache.
/// </remarks>
public sealed class AppDbContext : DbContext
{
    private static readonly Lazy<Task> WarmUpTask = new(() =>
        Task.Factory.StartNew(WarmUp, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
    );

    private readonly Dictionary<Delegate, object?> _results = [];
    private long _resultsVersion;

    /// <summary>Creates a context on a connection that the caller disposes, unless the context owns it.</summary>
    internal AppDbContext(SqliteConnection connection, bool ownsConnection = false, Assembly? migrations = null)
        : base(
            new DbContextOptionsBuilder<AppDbContext>()
                .UseSqlite(connection, ownsConnection, sqlite =>
                    sqlite.MigrationsAssembly(migrations ?? typeof(AppDbContext).Assembly)
                )
                .UseQueryTrackingBehavior(QueryTrackingBehavior.NoTracking)
                .Options
        )
    {
        // A failed statement rolls back the whole transaction.
        Database.AutoSavepointsEnabled = false;
    }

    /// <summary>Creates a context without a database file, for work on the model and the migrations.</summary>
    /// <param name="migrations">The assembly with the C# migrations. The server itself contains only their SQL.</param>
    public static AppDbContext CreateInMemory(Assembly? migrations = null) =>
        new(new("Data Source=:memory:"), ownsConnection: true, migrations);

    /// <summary>Builds the model on another thread, once per process, so that the first query waits less.</summary>
    public static void StartWarmUp() => _ = WarmUpTask.Value;

    /// <summary>Inserts a row and sets the entity's generated key.</summary>
    public void Insert(object entity) => Write(entity, EntityState.Added);

    /// <summary>Overwrites the existing row that has the entity's key.</summary>
    public void Save(object entity) => Write(entity, EntityState.Modified);

    /// <summary>Inserts a row, or overwrites the row that has the entity's key.</summary>
    public void Upsert(object entity)
    {
        var entry = Entry(entity);
        var key = entry.Metadata.FindPrimaryKey()!.Properties.Select(p => entry.Property(p).CurrentValue).ToArray();
        Write(entity, Find(entity.GetType(), key) is null ? EntityState.Added : EntityState.Modified);
    }

    /// <summary>Runs a write in an immediate transaction. An exception rolls it back.</summary>
    /// <exception cref="DbException">The file cannot be written, or a row violates a constraint.</exception>
    internal T RunInTransaction<T>(Func<AppDbContext, T> write)
    {
        try
        {
            using var transaction = Database.BeginTransaction();
            var result = write(this);
            SaveChanges();
            transaction.Commit();
            return result;
        }
        catch (DbUpdateException e) when (e.InnerException is DbException cause)
        {
            ExceptionDispatchInfo.Throw(cause);
            throw;
        }
        finally
        {
            ChangeTracker.Clear();
        }
    }

    /// <summary>Returns the previous result of a read, unless another connection has written since.</summary>
    internal T ReadIfChanged<T>(Func<AppDbContext, T> read)
    {
        using var command = ((SqliteConnection)Database.GetDbConnection()).Command("PRAGMA data_version");
        var version = (long)command.ExecuteScalar()!;
        if (version != _resultsVersion)
        {
            _results.Clear();
            _resultsVersion = version;
        }

        return (T)(_results.TryGetValue(read, out var result) ? result : _results[read] = read(this))!;
    }

    /// <summary>Whether a table exists. Commands may open a database that has not been migrated.</summary>
    internal bool HasTable<TEntity>() =>
        ((SqliteConnection)Database.GetDbConnection()).HasTable(Model.FindEntityType(typeof(TEntity))!.GetTableName()!);

    internal bool HasColumn<TEntity>(string column)
    {
        using var command = ((SqliteConnection)Database.GetDbConnection()).Command(
            "SELECT 1 FROM pragma_table_info($0) WHERE name = $1",
            Model.FindEntityType(typeof(TEntity))!.GetTableName(),
            column
        );
        return command.ExecuteScalar() is not null;
    }

    protected override void ConfigureConventions(ModelConfigurationBuilder configurationBuilder)
    {
        configurationBuilder.Properties<DateTimeOffset>().HaveConversion<UnixMillisecondsConverter>();
        configurationBuilder.Properties<Guid>().HaveConversion<GuidToBytesConverter>();
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        EntityConfigurations.ApplyAll(modelBuilder);
        foreach (var property in modelBuilder.Model.GetEntityTypes().SelectMany(type => type.GetProperties()))
        {
            if (property.FindAnnotation(RelationalAnnotationNames.ColumnName) is null)
            {
                property.SetColumnName(JsonNamingPolicy.SnakeCaseLower.ConvertName(property.Name));
            }

            // Column defaults only fill existing rows in a migration. An insert always writes the entity's value.
            if (property.FindAnnotation(RelationalAnnotationNames.DefaultValue) is not null)
            {
                property.ValueGenerated = ValueGenerated.Never;
            }
        }
    }

    private static void WarmUp()
    {
        using var context = CreateInMemory();
        // Also loads the query compiler.
        _ = context.Database.SqlQuery<string>($"SELECT '' AS Value").Where(value => value != "").ToList();
    }

    private void Write(object entity, EntityState state)
    {
        var entry = Entry(entity);
        try
        {
            entry.State = state;
            SaveChanges();
        }
        finally
        {
            ChangeTracker.Clear();
        }
    }

    private sealed class UnixMillisecondsConverter()
        : ValueConverter<DateTimeOffset, long>(
            time => time.ToUnixTimeMilliseconds(),
            milliseconds => DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
        );
}
