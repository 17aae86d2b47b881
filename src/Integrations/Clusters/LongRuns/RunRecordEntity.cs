using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Integrations.Clusters;

/// <summary>A row with an <see cref="IRunRecord"/>. Each kind of run has its own table.</summary>
internal abstract class RunRecordEntity : IClusterOwned
{
    public Guid Id { get; set; }
    public string Cluster { get; set; } = "";

    /// <summary>The record as JSON.</summary>
    public string Document { get; set; } = "";

    internal abstract class TableConfiguration<TEntity>(string table) : IEntityTypeConfiguration<TEntity>
        where TEntity : RunRecordEntity
    {
        public void Configure(EntityTypeBuilder<TEntity> builder)
        {
            builder.ToTable(table);
            builder.Property(e => e.Id).ValueGeneratedNever();
        }
    }
}
