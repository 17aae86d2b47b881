using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Server.Messaging;

/// <summary>An update of a linked user that must not be handled again.</summary>
internal sealed class HandledUpdateEntity
{
    public required string Id { get; set; }
    public required DateTimeOffset ReceivedAt { get; set; }

    internal sealed class Configuration : IEntityTypeConfiguration<HandledUpdateEntity>
    {
        public void Configure(EntityTypeBuilder<HandledUpdateEntity> builder) => builder.ToTable("messenger_updates");
    }
}
