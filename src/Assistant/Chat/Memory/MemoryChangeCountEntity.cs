using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Assistant.Chat;

/// <summary>The number of changes to all memories, in a single row.</summary>
internal sealed class MemoryChangeCountEntity
{
    public required long Count { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<MemoryChangeCountEntity>
    {
        public void Configure(EntityTypeBuilder<MemoryChangeCountEntity> builder)
        {
            builder.ToTable("memory_changes");
            builder.HasNoKey();
        }
    }
}
